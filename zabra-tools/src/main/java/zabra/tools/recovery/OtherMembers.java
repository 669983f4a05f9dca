package zabra.tools.recovery;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Member;
import zabra.server.config.EnsembleConfig;
import zabra.tools.data.DataLocation;

/** The members of an ensemble, without the server whose files a command changes. */
public record OtherMembers(List<Member> all) {
    private static final int CONNECT_TIMEOUT_MILLIS = 2000;

    static OtherMembers of(EnsembleConfig ensemble) {
        return new OtherMembers(
                ensemble.membership().members().values().stream()
                        .filter(member -> member.sid() != ensemble.sid())
                        .toList());
    }

    /** Names another member that runs, if the server's configuration shows one. */
    public static Optional<String> runningBeside(DataLocation server) {
        try {
            return server.isConfigured()
                    ? server.config().ensemble().flatMap(each -> of(each).running())
                    : Optional.empty();
        } catch (IOException e) {
            // A restore needs only the directories of the configuration.
            return Optional.empty();
        }
    }

    /** Names the first one that listens at its election port. */
    Optional<String> running() {
        for (Member other : all) {
            for (Member.Endpoint endpoint : other.endpoints()) {
                if (answers(endpoint)) {
                    return Optional.of("server " + other.sid() + " still runs at " + endpoint);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean answers(Member.Endpoint endpoint) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(endpoint.host(), endpoint.electionPort()),
                    CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
