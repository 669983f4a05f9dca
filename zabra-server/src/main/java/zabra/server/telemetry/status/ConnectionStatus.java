package zabra.server.telemetry.status;

import java.util.Optional;

/**
 * One client connection at one moment.
 *
 * @param remoteAddress as Java prints it: {@code /127.0.0.1:38908}
 * @param secure whether it uses TLS
 * @param certificate the subject of the client's certificate; empty if it showed none
 */
public record ConnectionStatus(
        String remoteAddress,
        Traffic traffic,
        Session session,
        LastRequest last,
        LatencyMillis latency,
        boolean secure,
        Optional<String> certificate) {
    /**
     * Its packets, since it was opened or reset.
     *
     * @param interestOps 1 while its socket is read, otherwise 0
     * @param queued requests that are received and not answered
     */
    public record Traffic(int interestOps, long queued, long received, long sent) {}

    /** Its session, with id 0 before it has one, and the wall-clock time at which it connected. */
    public record Session(long id, long establishedMillis, int timeoutMillis) {}

    /**
     * Its last request. Before the first, the values are {@code NA}, -1, -1 and 0.
     *
     * @param operation four letters such as {@code PING}
     * @param responseMillis the monotonic time of the reply
     */
    public record LastRequest(String operation, long cxid, long zxid, long responseMillis) {}

    public record LatencyMillis(long last, long min, long average, long max) {}

    public boolean hasSession() {
        return session.id() != 0;
    }
}
