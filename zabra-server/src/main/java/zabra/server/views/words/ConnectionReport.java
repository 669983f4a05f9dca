package zabra.server.views.words;

import java.util.List;
import zabra.protocol.Printable;
import zabra.server.telemetry.status.ConnectionStatus;
import zabra.server.telemetry.status.ServerStatus;

/** One line per connection: {@code cons}, and the brief form in {@code stat}. */
final class ConnectionReport {
    private ConnectionReport() {}

    static String cons(ServerStatus status) {
        StringBuilder out = new StringBuilder(1000);
        for (ConnectionStatus connection : status.connections()) {
            countersTo(out, connection);
            if (connection.hasSession()) {
                sessionTo(out, connection);
            }
            if (connection.secure()) {
                out.append(",secure=true");
                connection
                        .certificate()
                        .ifPresent(subject -> out.append(",x509=").append(Printable.line(subject)));
            }
            out.append(")\n");
        }
        return out.append('\n').toString();
    }

    static void briefTo(StringBuilder out, List<ConnectionStatus> connections) {
        for (ConnectionStatus connection : connections) {
            countersTo(out, connection);
            out.append(")\n");
        }
    }

    private static void countersTo(StringBuilder out, ConnectionStatus connection) {
        out.append(' ').append(connection.remoteAddress());
        out.append('[').append(Integer.toHexString(connection.traffic().interestOps())).append(']');
        out.append("(queued=").append(connection.traffic().queued());
        out.append(",recved=").append(connection.traffic().received());
        out.append(",sent=").append(connection.traffic().sent());
    }

    private static void sessionTo(StringBuilder out, ConnectionStatus connection) {
        out.append(",sid=0x").append(Long.toHexString(connection.session().id()));
        out.append(",lop=").append(connection.last().operation());
        out.append(",est=").append(connection.session().establishedMillis());
        out.append(",to=").append(connection.session().timeoutMillis());
        if (connection.last().cxid() >= 0) {
            out.append(",lcxid=0x").append(Long.toHexString(connection.last().cxid()));
        }
        out.append(",lzxid=0x").append(Long.toHexString(connection.last().zxid()));
        out.append(",lresp=").append(connection.last().responseMillis());
        out.append(",llat=").append(connection.latency().last());
        out.append(",minlat=").append(connection.latency().min());
        out.append(",avglat=").append(connection.latency().average());
        out.append(",maxlat=").append(connection.latency().max());
    }
}
