package zabra.tools.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import zabra.admin.findings.FindingKind;
import zabra.admin.survey.ClientAddresses;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.EnsembleConfig;

/**
 * Checks that another server accepts the connections that {@code sslQuorum} chooses. No four-letter
 * word tells this, so the check sends seven bytes to an election port. A port that reads them as
 * TLS closes the connection. A port that reads them as plain text waits for the eighth byte of a
 * number, so it never takes the check for a server.
 */
final class QuorumTlsCheck {

    /** The first bytes of the election protocol. */
    private static final byte[] PLAIN = {-1, -1, -1, -1, -1, -1, 0};

    /** A TLS record with the fatal alert user_canceled. */
    private static final byte[] ALERT = {21, 3, 3, 0, 2, 2, 90};

    private static final int TIMEOUT_MILLIS = 3_000;

    /** Every check of a healthy ensemble without TLS waits this long. */
    private static final int PLAIN_WAIT_MILLIS = 500;

    private QuorumTlsCheck() {}

    /** Asks the first other voter that serves. */
    static void check(EnsembleConfig own, List<Long> serving, CheckReport report) {
        Membership all = own.membership();
        boolean tls = own.ports().tls().filter(QuorumTlsOptions::calls).isPresent();
        serving.stream()
                .filter(sid -> sid != own.sid() && all.isVoter(sid))
                .map(sid -> all.members().get(sid))
                .filter(member -> !ClientAddresses.lacksHost(member, all))
                .findFirst()
                .ifPresent(other -> check(other, tls, report));
    }

    private static void check(Member other, boolean tls, CheckReport report) {
        PeerAddress address = other.endpoints().getFirst().electionAddress();
        String port = "The election port of server " + other.sid() + " (" + address + ")";
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(tls ? TIMEOUT_MILLIS : PLAIN_WAIT_MILLIS);
            socket.getOutputStream().write(tls ? ALERT : PLAIN);
            if (reacts(socket) != tls) {
                report.add(
                        FindingKind.ENSEMBLE_TLS.found(
                                port
                                        + (tls ? " does not answer TLS" : " refuses plain text")
                                        + ", and this server has sslQuorum="
                                        + tls
                                        + "."));
            }
        } catch (IOException e) {
            report.add(
                    FindingKind.ENSEMBLE_ELECTION_PORT.found(
                            port + " cannot be reached: " + e.getMessage() + "."));
        }
    }

    private static boolean reacts(Socket socket) throws IOException {
        try {
            int _ = socket.getInputStream().read();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException reset) {
            return true;
        }
    }
}
