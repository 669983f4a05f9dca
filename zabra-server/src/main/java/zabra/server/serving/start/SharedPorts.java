package zabra.server.serving.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import zabra.consensus.quorum.Member;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.EnsembleConfig;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;

/**
 * Finds servers of one machine that would open the same port. ZooKeeper only opens its quorum port
 * while it leads, so such lines work there. No host name is looked up.
 */
final class SharedPorts {
    private static final String LOOPBACK = "127.0.0.1";

    private record Listener(long sid, PeerAddress address) {
        String host() {
            String host = address.host().toLowerCase(Locale.ROOT);
            return host.equals("localhost") ? LOOPBACK : host;
        }

        boolean isLoopback() {
            return host().matches("127(\\.\\d+){3}|::1");
        }
    }

    private SharedPorts() {}

    static void check(EnsembleConfig config) throws StartException {
        List<Listener> seen = new ArrayList<>();
        for (Member member : config.membership().members().values()) {
            for (Member.Endpoint endpoint : member.endpoints()) {
                for (PeerAddress address :
                        List.of(endpoint.quorumAddress(), endpoint.electionAddress())) {
                    Listener next = new Listener(member.sid(), address);
                    for (Listener other : seen) {
                        if (collide(other, next, config) || collide(next, other, config)) {
                            throw refusal(other, next);
                        }
                    }
                    seen.add(next);
                }
            }
        }
    }

    private static boolean collide(Listener one, Listener other, EnsembleConfig config) {
        if (one.sid == other.sid || one.address.port() != other.address.port()) {
            return false;
        }
        if (one.address.isWildcard()) {
            // In the line of another server it may stand for any machine.
            return one.sid == config.sid() && other.isLoopback();
        }
        return one.host().equals(other.host())
                || (config.ports().listenOnAll() && one.isLoopback() && other.isLoopback());
    }

    private static StartException refusal(Listener one, Listener other) {
        return new StartException(
                ServerExit.QUORUM_PORT,
                "server."
                        + one.sid
                        + " and server."
                        + other.sid
                        + " both need the port "
                        + one.address.port()
                        + " of one machine. Each server keeps its quorum port open, not only the"
                        + " leader as in ZooKeeper. Give each server its own ports",
                null);
    }
}
