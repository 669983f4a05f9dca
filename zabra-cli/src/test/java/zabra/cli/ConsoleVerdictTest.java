package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The overview and {@code zabra status} agree about servers that are down. All servers have one
 * host, and their lines have no client ports.
 */
@Tag("slow")
@Timeout(180)
final class ConsoleVerdictTest {
    private static final Pattern VERDICT =
            Pattern.compile(
                    "'title':'[^']*'|'mayStop':'\\w+'|'id':'(ensemble-at-risk|server-(down|unasked))'");

    private InProcessEnsemble servers;

    @BeforeEach
    void prepare(@TempDir Path home) throws IOException {
        servers =
                new InProcessEnsemble(
                        home, sid -> List.of("console.port=" + servers.consolePort(sid)));
        servers.removeClientPortsFromLines();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private static String verdict(String json) {
        return String.join(
                " ", VERDICT.matcher(json).results().map(found -> found.group()).toList());
    }

    /** Returns the overview, as soon as it and the command have this verdict. */
    private String awaitBoth(String expected) throws IOException {
        while (true) {
            String command = verdict(servers.runLocally("status --json").out().replace('"', '\''));
            String page = new ConsoleCaller(servers.consolePort(1)).call("overview", "{}");
            if (command.matches(expected) && verdict(page).equals(command)) {
                return page;
            }
            assertThat(Thread.interrupted())
                    .as("the command: %s, the page: %s", command, page)
                    .isFalse();
        }
    }

    @Test
    void serversStop() throws Exception {
        servers.start(1, 2, 3);
        awaitBoth("'title':'[^']*'( 'mayStop':'yes'){3}");
        servers.stop(3);
        awaitBoth(".*at-risk.*server-down'( 'mayStop':'no'){2} 'mayStop':'yes'");
        servers.stop(2);
        assertThat(awaitBoth("'title':'No quorum'.*( 'mayStop':'yes'){3}"))
                .contains(servers.address(2), servers.address(3));
    }

    @Test
    void aServerHasNeverAnswered() throws Exception {
        servers.start(1, 2);
        assertThat(awaitBoth(".*at-risk.*server-down'( 'mayStop':'no'){2} 'mayStop':'yes'"))
                .contains("'id':3,'address':'?'");
    }
}
