package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.server.ZabraServer;
import zabra.tree.acl.DigestAuthProvider;

/** What a real server finds by itself, and whom it tells. */
@Timeout(120)
final class StatusCommandTest {
    private static final String ACCEPTED = "server-alone,tls-off,administrator-none,capacity-disk";

    @TempDir Path home;
    private ZabraServer server;

    private void start(String... settings) throws Exception {
        stop();
        server =
                TestServer.start(
                        home.resolve("data"),
                        Stream.concat(
                                        Stream.of(settings),
                                        Stream.of("preAllocSize=64", "admin.enableServer=false"))
                                .toArray(String[]::new));
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    private Run run(String line) {
        return Run.of(
                Stream.of(
                                line.replaceFirst("^\\w+", "$0 -s 127.0.0.1:" + server.clientPort())
                                        .split(" ", -1))
                        .map(word -> word.replace("~", home.toString()))
                        .toArray(String[]::new));
    }

    /** A server keeps what it has read for a second. */
    private Run await(String line, String text) {
        return Stream.generate(() -> run(line))
                .filter(run -> run.out().contains(text))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void findingsGoWhenTheyAreMended() throws Exception {
        Files.createDirectories(home.resolve("data/saved-1"));
        Files.createFile(home.resolve("data/replaced-1-zxid-5-znodes-9.zip"));
        start("forceSync=no", "autopurge.purgeInterval=0");
        Run first = await("status", "[backup-none]");
        assertThat(first.code()).isOne();
        assertThat(first.out())
                .contains(
                        "No write was seen",
                        "saved-1",
                        "replaced-1-",
                        "[sync-off]",
                        "[purge-off]",
                        "[tree-open]");

        Files.delete(home.resolve("data/saved-1"));
        Files.delete(home.resolve("data/replaced-1-zxid-5-znodes-9.zip"));
        Files.createDirectory(home.resolve("store"));
        assertThat(run("shell setAcl / world:anyone:r,ip:127.0.0.1:cdrwa").err()).isEmpty();
        assertThat(run("backup ~/data --to ~/store --once").err()).isEmpty();
        await("status", "The last write was committed");
        start("autopurge.purgeInterval=1", "status.accept=" + ACCEPTED);
        Run mended = await("status", "The newest backup is");
        assertThat(mended.code()).as(mended.out()).isZero();
        assertThat(mended.out()).startsWith("Healthy.").contains("accepted  The server runs alone");
    }

    @Test
    void aServerThatRequiresALoginTellsOnlyAdministrators() throws Exception {
        String[] login = {"enforce.auth.enabled=true", "enforce.auth.schemes=digest"};
        start(
                login[0],
                login[1],
                "autopurge.purgeInterval=0",
                "load.administrators=digest:" + DigestAuthProvider.digest("SHA1", "ann:secret"));
        Run stranger = run("status --accept=server-alone --auth digest:bob:x");
        assertThat(stranger.code()).as(stranger.out()).isEqualTo(3);
        assertThat(stranger.out()).contains("[server-details-unknown]").doesNotContain("purge");
        // Digest takes any password, so this login protects nothing.
        await("status --auth digest:ann:secret", "[tree-open]");
        start(login[0], login[1], "4lw.commands.whitelist=safe", "autopurge.purgeInterval=0");
        await("status", "[purge-off]");
    }

    @Test
    void aRequiredLoginIsNotTakenForAClosedTree() throws Exception {
        Path jaas =
                Files.writeString(home.resolve("jaas"), "Server { Digest required user_ann=x; };");
        String[] login = {
            "enforce.auth.enabled=true",
            "enforce.auth.schemes=sasl",
            "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
            "java.security.auth.login.config=" + jaas
        };
        start(login);
        assertThat(localStatusOfTheTree()).endsWith("can connect. Each such client may change /.");
        start();
        assertThat(run("shell setAcl / world:anyone:r").err()).isEmpty();
        start(login);
        assertThat(localStatusOfTheTree()).endsWith("can connect.");
    }

    private String localStatusOfTheTree() {
        return Stream.generate(() -> Run.of("status", home.resolve("data").toString()).out())
                .flatMap(String::lines)
                .filter(line -> line.contains("Only clients with a login"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void onlyAnAdministratorLearnsWhoLeaksWatches() throws Exception {
        start(
                "memory.budgetBytes=" + (32 << 20),
                "load.administrators=digest:" + DigestAuthProvider.digest("SHA1", "ann:secret"));
        try (ZabraClient leaker = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect()) {
            for (int i = 0; i < 140; i++) {
                leaker.exists("/" + "n".repeat(100_000) + i, _ -> {}).await();
            }
            Run monitor = await("status", "[capacity-watch-memory]");
            assertThat(monitor.err()).isEmpty();
            assertThat(monitor.out()).doesNotContain("The client", "capacity-tree-memory");
            assertThat(run("status --auth digest:ann:secret").err())
                    .containsPattern("^The client 127.0.0.1:\\d+ has the most watches")
                    .contains("0x" + Long.toHexString(leaker.sessionId()));
        }
    }

    @Test
    void anUnknownIdGetsAWarningAndChangesNoExitCode() throws Exception {
        start();
        Run run = run("status --accept=nope,server-lags,capacity-disk,tls-off");
        assertThat(run.code()).isOne();
        assertThat(run.err().lines())
                .singleElement()
                .asString()
                .startsWith("warning: --accept=nope has no effect");
    }

    @Test
    void aStoppedServerIsCritical() throws Exception {
        start();
        String address = "127.0.0.1:" + server.clientPort();
        stop();
        Run run = Run.of("status", address, "--json", "--accept=ensemble-down");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.out()).contains("\"severity\":\"critical\"", "\"id\":\"ensemble-down\"");
    }
}
