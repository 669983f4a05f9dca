package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The servers compare the members in their votes, with no option set. */
@Tag("slow")
final class ContradictingServersTest {
    private static final String TWO_LEADERS = "So two leaders can be elected";

    @TempDir private Path home;

    @Test
    void theStatusNamesANewServerWithTooManyNewVotersUntilItStops() throws Exception {
        try (InProcessEnsemble servers = new InProcessEnsemble(home, _ -> List.of())) {
            servers.start(1, 2, 3);
            servers.lines.put(4, servers.quorumAddress(4) + ";" + servers.address(4));
            servers.lines.put(
                    5, "127.0.0.1:%d:%d".formatted(servers.consolePort(1), servers.consolePort(2)));
            servers.start(4);
            assertThat(ReloadSite.eventually(() -> status(servers).contains(TWO_LEADERS))).isTrue();
            assertThat(status(servers))
                    .contains("server 4 (127.0.0.1, port", "are 1,2,3,4,5 there, and 1,2,3 here")
                    .containsOnlyOnce(TWO_LEADERS);
            servers.stop(4);
            assertThat(ReloadSite.eventually(() -> !status(servers).contains(TWO_LEADERS)))
                    .isTrue();
        }
    }

    private static String status(InProcessEnsemble servers) {
        return servers.runLocally("status").out().replaceAll("\\s+", " ");
    }
}
