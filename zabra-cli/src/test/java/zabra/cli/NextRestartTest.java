package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.admin.reports.NextFlags;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.server.serving.start.ProcessFlags;
import zabra.storage.FileSystemDisk;
import zabra.tools.connect.LocalTarget;
import zabra.tools.data.DataLocation;

/** What the status says about the next restart of one server, and what that restart then does. */
@Tag("slow")
@Timeout(60)
final class NextRestartTest {
    private static final String GOOD = "would restart as it runs now";

    @TempDir Path home;
    private Path file;

    @BeforeEach
    void writeConfiguration() throws Exception {
        int port = OwnPorts.next();
        file =
                Files.write(
                        home.resolve("zoo.cfg"),
                        List.of(
                                "dataDir=" + home.resolve("data"),
                                "clientPort=" + port,
                                "preAllocSize=64",
                                "admin.enableServer=false"));
    }

    private ZabraServer start() throws Exception {
        return ZabraServer.start(read());
    }

    private ServerConfig read() throws ConfigException {
        return ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
    }

    private String statusAfter(String line, String expected) throws Exception {
        try (var _ = start()) {
            Files.write(file, List.of(line), StandardOpenOption.APPEND);
            return awaitStatus(expected);
        }
    }

    private String awaitStatus(String expected) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        String out;
        do {
            // A server repeats its check at most once a second.
            out = Run.of("status", "--json", home.resolve("data").toString()).out();
        } while (!out.contains(expected) && System.nanoTime() - deadline < 0);
        assertThat(out).contains(expected);
        return out;
    }

    private List<Path> files(String prefix) throws IOException {
        try (Stream<Path> all = Files.list(home.resolve("data/version-2"))) {
            return all.filter(one -> one.getFileName().toString().matches(prefix + "[0-9a-f]+"))
                    .toList();
        }
    }

    @Test
    void aKeyWithItsDefaultChangesNothing() throws Exception {
        statusAfter("maxClientCnxns=60", GOOD);
        start().close();
    }

    @Test
    void onlyAFailureRaisesTheMetric() throws Exception {
        Files.write(file, List.of("4lw.commands.whitelist=*"), StandardOpenOption.APPEND);
        Path flags = Files.writeString(home.resolve("java.env"), "A=1\nB=2\n");
        try (ZabraServer server = start()) {
            Files.writeString(flags, "# Ansible managed\nB=2\nA=1\n");
            Files.write(file, List.of("maxClientCnxns=7"), StandardOpenOption.APPEND);
            assertThat(awaitStatus("restart-differs")).doesNotContain("restart-unknown");
            Files.writeString(flags, "A=2\n");
            awaitStatus("restart-unknown");
            String[] mntr = {"ask", "mntr", "-s", "127.0.0.1:" + server.clientPort()};
            assertThat(Run.of(mntr).out())
                    .contains("hidden_fault")
                    .doesNotContainPattern("hidden_fault.*\t1");
            Files.write(
                    file, List.of("health.port=" + server.clientPort()), StandardOpenOption.APPEND);
            assertThat(awaitStatus("restart-fails")).contains("is also clientPort");
            assertThat(Run.of(mntr).out()).containsPattern("restart_fails.*\t1");
            assertThat(Run.of("server", "--check", file.toString()).err())
                    .contains("is also clientPort");
        }
    }

    @Test
    void aCheckTellsTheServerItsNextFlags() throws Exception {
        try (var _ = start()) {
            Files.writeString(home.resolve("java.env"), "SERVER_JVMFLAGS=-Xmx2g\n");
            awaitStatus("java.env has changed since the start");
            assertThat(Run.of("check", file.toString()).code()).isZero();
            assertThat(awaitStatus("java.env.")).doesNotContain("restart-unknown");

            // The failed check of a draft withdraws nothing.
            Path draft = Files.copy(file, home.resolve("draft.cfg"));
            LocalTarget.of(new DataLocation(file, null)).noteFlags(failed(draft));
            assertThat(Run.of("check", "--set=tickTime=soon", file.toString()).code()).isOne();
            assertThat(awaitStatus("java.env.")).doesNotContain("restart-unknown");

            tell(List.of("zookeeper.DigestAuthenticationProvider.enabled=false"), List.of());
            awaitStatus("nothing proves the change of DigestAuthenticationProvider.enabled.");
            tell(List.of(), List.of("-javaagent:new.jar=hunter2"));
            assertThat(awaitStatus("nothing proves the change of -javaagent:new.jar."))
                    .doesNotContain("hunter2");

            LocalTarget.of(new DataLocation(file, null)).noteFlags(NextFlags.NONE);
            awaitStatus("java.env has changed since the start");

            tell(List.of(), List.of());
            Files.writeString(home.resolve("java.env"), "SERVER_JVMFLAGS=-Xmx3g\n");
            awaitStatus("java.env has changed since the start");
        }
    }

    @Test
    void afterAFailedCheckTheStatusSaysNoUntilACheckPasses() throws Exception {
        Path draft = Files.copy(file, home.resolve("draft.cfg"));
        try (var _ = start()) {
            LocalTarget server = LocalTarget.of(new DataLocation(file, null));
            server.noteFlags(failed(draft));
            assertThat(awaitStatus(GOOD)).doesNotContain("restart-fails");

            server.noteFlags(failed(file));
            assertThat(awaitStatus("has found data-memory")).contains("\"mayStop\":\"no\"");
            // Neither check has read what the server would read.
            assertThat(Run.of("check", draft.toString()).out())
                    .contains("has not taken the result")
                    .doesNotContain("Run zabra check");
            assertThat(Run.of("check", "--set", "maxClientCnxns=7", file.toString()).code())
                    .isOne();

            assertThat(Run.of("check", file.toString()).code()).isZero();
            awaitStatus(GOOD);
        }
    }

    /** The server's process may have another sandbox and working directory than the check. */
    @Test
    void theServerTestsTheFilesOfItsNextFlagsItself() throws Exception {
        try (var _ = start()) {
            Files.writeString(home.resolve("java.env"), "SERVER_JVMFLAGS=-Xlog:gc:gone/gc.log\n");
            List<String> sums = ProcessFlags.ofThisProcess(Optional.of(file)).files();
            List<String> variables = List.of("ZABRA_CHECK_FLAGS=-Xlog:gc:gone/gc.log\n");
            LocalTarget.of(new DataLocation(file, null))
                    .noteFlags(new NextFlags(sums, List.of(), variables, List.of()));
            assertThat(awaitStatus("restart-fails")).contains("cannot write gone/gc.log");
        }
    }

    private static NextFlags failed(Path checked) {
        return NextFlags.NONE.with(
                new NextFlags.Result(checked.toString(), List.of("data-memory")));
    }

    @Test
    void aNewPasswordInAFlagHasNoProof() throws Exception {
        Path jaas =
                Files.writeString(
                        home.resolve("jaas.conf"),
                        "Server { DigestLoginModule required user_alice=\"${user.name}\"; };");
        Files.write(
                file,
                List.of("java.security.auth.login.config=" + jaas),
                StandardOpenOption.APPEND);
        try (var _ = start()) {
            Files.writeString(home.resolve("java.env"), "SERVER_JVMFLAGS=-Xmx2g\n");
            tell(List.of("user.name=" + System.getProperty("user.name")), List.of());
            assertThat(awaitStatus("java.env.")).doesNotContain("restart-unknown");

            tell(List.of("user.name=hunter2"), List.of());
            assertThat(awaitStatus("nothing proves the change of -Duser.name."))
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void aPasswordThatChangesDuringTheStartHasNoProof() throws Exception {
        Path jaas = home.resolve("jaas.conf");
        Files.write(
                file,
                List.of("java.security.auth.login.config=" + jaas),
                StandardOpenOption.APPEND);
        Files.writeString(jaas, "Server { DigestLoginModule required user_alice=a; };");
        // The server opens its disks for the last time after it has read its logins.
        ServerEnvironment editing =
                ServerEnvironment.system()
                        .withDisks((directory, create) -> {
                            Files.writeString(jaas, Files.readString(jaas).replace("=a", "=aa"));
                            return new FileSystemDisk(directory, create);
                        });
        try (var _ = ZabraServer.start(read(), editing)) {
            assertThat(awaitStatus("restart-differs")).contains("have another password");
        }
    }

    private void tell(List<String> properties, List<String> untried) throws IOException {
        List<String> sums = ProcessFlags.ofThisProcess(Optional.of(file)).files();
        LocalTarget.of(new DataLocation(file, null))
                .noteFlags(new NextFlags(sums, properties, List.of(), untried));
    }

    @Test
    void withoutLocalAccessChangedFlagsStayUnknown() throws Exception {
        Files.write(file, List.of("local.access=false"), StandardOpenOption.APPEND);
        try (var _ = start()) {
            Files.writeString(home.resolve("java.env"), "SERVER_JVMFLAGS=-Xmx2g\n");
            assertThat(
                            ReloadSite.eventually(() ->
                                    Run.of("check", file.toString())
                                            .out()
                                            .contains("add --accept=restart-unknown\n")))
                    .isTrue();
            assertThat(Run.of("check", file.toString()).out())
                    .contains("cannot tell the server its result", "offers no local access")
                    .doesNotContain("Run zabra check");
        }
    }

    @Test
    void aPortThatMovesToAllAddressesIsNotProved() throws Exception {
        String everywhere = Files.readString(file);
        Files.writeString(file, everywhere + "clientPortAddress=127.0.0.1\n");
        try (var _ = start()) {
            Files.writeString(file, everywhere);
            awaitStatus("nothing proves the change of clientPort to all addresses");
        }
    }

    @Test
    void aChangedKeyIsNamed() throws Exception {
        assertThat(
                        statusAfter(
                                "maxClientCnxns=7",
                                "A reload or a restart would change maxClientCnxns."))
                .doesNotContain(GOOD);
    }

    @Test
    void aWrongValueIsFoundButNotShown() throws Exception {
        assertThat(statusAfter("tickTime=hunter2", "restart-fails"))
                .contains("tickTime")
                .doesNotContain(GOOD, "hunter2");
        assertThatThrownBy(this::start).isInstanceOf(ConfigException.class);
    }

    @Test
    void aRefusedLineIsUnknownOnlyWhileTheFlagsHaveChanged() throws Exception {
        try (var _ = start()) {
            Path flags = Files.writeString(home.resolve("java.env"), "SERVER_JVMFLAGS=-Da=b\n");
            Files.write(file, List.of("tickTime=hunter2"), StandardOpenOption.APPEND);
            assertThat(awaitStatus("refused with the old JVM flags"))
                    .contains("restart-unknown")
                    .doesNotContain(GOOD, "restart-fails", "hunter2");
            Files.delete(flags);
            awaitStatus("restart-fails");
        }
    }

    @Test
    void theCheckOfAMistypedDirectoryDoesNotCreateIt() throws Exception {
        Path typo = home.resolve("typo");
        assertThat(statusAfter("dataLogDir=" + typo, "restart-fails")).contains("moves dataLogDir");
        assertThat(typo).doesNotExist();
    }

    @Test
    void aSnapshotFromElsewhereIsFound() throws Exception {
        try (var _ = start()) {
            Path own = files("snapshot.").getFirst();
            Path foreign = Files.copy(own, own.resolveSibling("snapshot.ff"));
            awaitStatus("snapshot.ff, which this server has not written");
            Files.delete(foreign);
            awaitStatus(GOOD);
        }
    }

    @Test
    void noWriteIsLostAfterACopyHasReplacedTheOpenLog() throws Exception {
        try (ZabraServer server = start();
                ZabraClient client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect()) {
            client.create("/early", new byte[0]).await();
            Path log = files("log.").getFirst();
            List<Path> snapshots = files("snapshot.");
            Files.move(
                    Files.copy(log, home.resolve("copy")),
                    log,
                    StandardCopyOption.REPLACE_EXISTING);
            client.create("/late", new byte[0]).await();
            while (files("snapshot.").equals(snapshots)
                    && !Thread.currentThread().isInterrupted()) {
                awaitStatus(GOOD);
            }
        }
        try (ZabraServer server = start();
                ZabraClient client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect()) {
            assertThat(client.exists("/late").await()).isPresent();
        }
    }
}
