package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.interop.server.Await;

/** Follows "Give up an absent voter" in recovery.md: server 2 is empty, and server 3 is away. */
final class GiveUpPageTest extends ThreeServers {
    private static final String GIVE_UP = "zabra ensemble give-up 3 zoo.cfg";

    @ParameterizedTest
    @ValueSource(strings = {"true", "agreed"})
    void aSessionSurvivesAndTheVoterComesBack(String autocreate) throws Exception {
        configureAll("maxSessionTimeout=300000\ndb.autocreate=" + autocreate);
        startAndAwaitAll();
        try (ZabraClient owner =
                ZabraClient.to(address(1))
                        .sessionTimeout(Duration.ofMinutes(5))
                        .connectionWait(TIMEOUT)
                        .connect()) {
            owner.create("/lock", null, CreateMode.EPHEMERAL).await();
            long session = owner.sessionId();
            loseSecondWhileThirdIsAway();

            assertThat(failing(2, "zabra status zoo.cfg"))
                    .startsWith("No quorum. Start server 3.")
                    .contains(GIVE_UP)
                    .doesNotContain("[tls-off]");
            assertThat(failing(2, "zabra status zoo.cfg --json")).contains("\"tls-off\"");
            assertThat(failing(1, "zabra check zoo.cfg"))
                    .startsWith("Nobody can write. Start server 3.\n");
            ShownOutput.of("recovery.md", "giveup")
                    .check(
                            shell.type(
                                    place(1),
                                    "exec <<<yes\n" + Shell.commands("recovery.md").get("giveup")));

            owner.create("/after", null).await();
            start(3);
            try (ZabraClient other = client(3)) {
                other.sync("/").await();
                assertThat(other.exists("/lock").await().orElseThrow().ephemeralOwner())
                        .isEqualTo(session)
                        .isEqualTo(owner.sessionId());
                assertThat(other.exists("/after").await()).isPresent();
            }
        }
    }

    @Test
    void theLostWritesComeBackInASavedCopy() throws Exception {
        startAndAwaitAll();
        create(1, "/early");
        stop(1);
        create(3, "/late");
        loseSecondWhileThirdIsAway(1);

        assertThat(shell.type(place(2), GIVE_UP + " --yes --json")).endsWith("{\"givenUp\":[3]}\n");
        create(2, "/after");
        start(3);
        try (ZabraClient client = client(3)) {
            client.sync("/").await();
            assertThat(client.children("/").await().names())
                    .containsExactlyInAnyOrder("zookeeper", "early", "after");
        }
        Await.until("server 3 saves a copy", TIMEOUT, () -> !savedCopies().isEmpty());
        assertThat(shell.type(place(3), "zabra export / --from " + savedCopies().getFirst()))
                .contains("/late");
    }

    @Test
    void aRefusalChangesNothing() throws Exception {
        startAndAwaitAll();
        create(1, "/precious");
        assertThat(failing(1, GIVE_UP + " --yes")).contains("Server 3 runs");
        stop(3);
        assertThat(failing(1, GIVE_UP + " --yes")).contains("No server says that it waits");
        stop(2);
        assertThat(failing(1, GIVE_UP + " --yes")).contains("The voters that run are no quorum");
        loseDisk(2);
        startSecondAndAwaitItsWait();

        assertThat(failing(1, "zabra ensemble give-up 3 --yes --server " + address(2)))
                .contains("a login needs one", "Nothing was changed");
        assertThat(failing(1, GIVE_UP)).contains("Answer yes");
        assertThat(shell.type(place(1), GIVE_UP + " --dry-run")).contains("This loses");
        assertThat(failing(2, "zabra status zoo.cfg")).startsWith("No quorum. Start server 3.");
    }

    private void configureAll(String settings) throws IOException {
        for (int sid = 1; sid <= 3; sid++) {
            configure(sid, settings + "\n" + line(1) + line(2) + line(3));
        }
    }

    /**
     * @param stopped the other servers that must start again
     */
    private void loseSecondWhileThirdIsAway(int... stopped) throws Exception {
        stop(3);
        stop(2);
        Files.move(place(2).resolve("data/version-2"), home.resolve("lost"));
        start(stopped);
        startSecondAndAwaitItsWait();
    }

    private void startSecondAndAwaitItsWait() throws Exception {
        start(2);
        Await.until(
                "server 2 has its copy, and waits",
                TIMEOUT,
                () -> {
                    String status = shell.type(place(1), "zabra status zoo.cfg || true");
                    return status.contains(GIVE_UP) && status.contains("its copy may lack");
                });
    }

    private String failing(int exitCode, String command) throws Exception {
        return shell.type(place(1), command + " && exit 9; test $? = " + exitCode);
    }

    private List<Path> savedCopies() throws IOException {
        try (Stream<Path> files = Files.list(place(3).resolve("data"))) {
            return files.filter(file -> file.getFileName().toString().matches("replaced-.*\\.zip"))
                    .toList();
        }
    }
}
