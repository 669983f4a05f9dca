package zabra.server.views.jmx;

import java.util.function.Function;
import zabra.server.telemetry.status.ClientControl;
import zabra.server.telemetry.status.ConnectionStatus;
import zabra.server.telemetry.status.ServerStatus;

/** The bean of one client's connection. */
final class ConnectionBean {
    private ConnectionBean() {}

    static Bean of(ClientControl client, ServerStatus status) {
        ConnectionStatus first = client.status();
        Bean bean = new Bean("A connection of a client");
        bean.with("SourceIP", String.class, () -> first.remoteAddress().substring(1))
                .with("SessionId", String.class, () -> id(first.session().id()))
                .with(
                        "StartedTime",
                        String.class,
                        () -> ServerBean.date(first.session().establishedMillis()))
                .with(
                        "EphemeralNodes",
                        String[].class,
                        () -> status.ephemeralPaths(first.session().id()).toArray(new String[0]))
                .with("SessionTimeout", int.class, () -> client.status().session().timeoutMillis())
                .with("LastOperation", String.class, () -> client.status().last().operation())
                .with("LastCxid", String.class, () -> id(client.status().last().cxid()))
                .with("LastZxid", String.class, () -> id(client.status().last().zxid()));
        numberTo(bean, client, "OutstandingRequests", now -> now.traffic().queued());
        numberTo(bean, client, "PacketsReceived", now -> now.traffic().received());
        numberTo(bean, client, "PacketsSent", now -> now.traffic().sent());
        numberTo(bean, client, "LastResponseTime", now -> now.last().responseMillis());
        numberTo(bean, client, "LastLatency", now -> now.latency().last());
        numberTo(bean, client, "MinLatency", now -> now.latency().min());
        numberTo(bean, client, "AvgLatency", now -> now.latency().average());
        numberTo(bean, client, "MaxLatency", now -> now.latency().max());
        return bean.doing("terminateSession", client::closeSession)
                .doing("terminateConnection", client::closeConnection)
                .doing("resetCounters", client::resetCounters);
    }

    private static void numberTo(
            Bean bean, ClientControl client, String name, Function<ConnectionStatus, Long> value) {
        bean.with(name, long.class, () -> value.apply(client.status()));
    }

    private static String id(long id) {
        return "0x" + Long.toHexString(id);
    }
}
