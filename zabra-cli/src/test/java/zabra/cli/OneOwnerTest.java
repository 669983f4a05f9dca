package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.DataDirs;
import zabra.server.data.OwnerProcess;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;

/** No start and no tool writes into a directory that another process uses, whatever its name. */
final class OneOwnerTest {
    private static final String NEEDS_LINUX = "only Linux shows the files of other processes";

    @TempDir private Path home;
    private final List<Process> others = new ArrayList<>();
    private List<Integer> ports;
    private Path data;
    private Path config;
    private Path log;

    @BeforeEach
    void aDirectoryWithALog() throws Exception {
        ports = OwnPorts.next(3);
        data = home.resolve("data");
        config = home.resolve("zoo.cfg");
        configure();
        try (ZabraServer server = start();
                ZabraClient client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect()) {
            client.sync("/").await();
        }
        Files.delete(data.resolve("version-2/zabra.lock"));
        log = data.resolve("version-2/log.1");
    }

    @AfterEach
    void endOthers() {
        others.forEach(Process::destroyForcibly);
    }

    private void configure(String... more) throws IOException {
        Files.writeString(
                config,
                "dataDir=%s\nclientPortAddress=127.0.0.1\nclientPort=%d\npreAllocSize=1\nadmin.enableServer=false\n%s"
                        .formatted(data, ports.getFirst(), String.join("\n", more)));
    }

    private ZabraServer start() throws Exception {
        return ZabraServer.start(
                ConfigReader.of(Map.of(), new Properties()).read(config, List.of()).config());
    }

    /** Returns when a shell has opened the file with this redirection. */
    private Process open(String redirection, Path file, String... arguments) throws IOException {
        String script = "exec 7" + redirection + "\"$0\" && echo && read line";
        List<String> line = new ArrayList<>(List.of("sh", "-c", script, file.toString()));
        line.addAll(List.of(arguments));
        Process other = new ProcessBuilder(line).start();
        others.add(other);
        assertThat(other.getInputStream().read()).isEqualTo('\n');
        return other;
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(data)) {
            return all.map(file -> file + " " + file.toFile().lastModified()).sorted().toList();
        }
    }

    private void assertThatNothingWrites(String ofStart, String ofTools) throws IOException {
        List<String> before = files();
        assertThatThrownBy(() -> start().close()).hasMessageContaining(ofStart);
        RestoreTool restore = new RestoreTool(new DataLocation(config, null), true, false);
        assertThatThrownBy(restore::check).hasMessageContaining(ofTools);
        assertThatThrownBy(restore::cleanUp).hasMessageContaining(ofTools);
        assertThatThrownBy(() -> restore.install(_ -> {}, _ -> {})).hasMessageContaining(ofTools);
        assertThat(files()).isEqualTo(before);
    }

    private String check() {
        return Run.of("check", "--offline", config.toString()).out();
    }

    @ParameterizedTest
    @ValueSource(strings = {">>", "<>"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_LINUX)
    void aProcessThatHasTheLogOpenForWritingOwnsTheDirectory(String mode) throws Exception {
        Process other = open(mode, log, "-Djute.maxbuffer=8000000", "-Xlog:gc", "org.example.Host");
        String owner = "The program org.example.Host (process " + other.pid() + ") uses this";
        assertThatNothingWrites(owner, owner);
        assertThat(check())
                .contains(owner, "would lack: jute.maxbuffer = 8000000")
                .doesNotContain("-Xlog:gc");
    }

    /** A container has the directory under another path. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_LINUX)
    void theFileCountsAndNotItsPath() throws Exception {
        Path elsewhere = Files.createDirectory(home.resolve("elsewhere")).resolve("log.1");
        open(">>", Files.createLink(elsewhere, log));
        assertThatNothingWrites("The program sh (process", "uses this directory");
    }

    /** The process has the same paths as this server, and perhaps another volume there. */
    @ParameterizedTest
    @CsvSource({"true, true", "'mount -t tmpfs none \"$0\"', false"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_LINUX)
    void aZooKeeperInAContainerOwnsOnlyItsOwnVolume(String mount, boolean owns) throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --mount true").start().waitFor() == 0,
                "needs root on Linux");
        Process other =
                new ProcessBuilder(
                                "unshare",
                                "--mount",
                                "sh",
                                "-c",
                                mount + " && echo && read line",
                                data.toString(),
                                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                                config.toString())
                        .start();
        others.add(other);
        assertThat(other.getInputStream().read()).isEqualTo('\n');
        assertThat(OwnerProcess.of(new DataDirs(data, data, false)).isPresent()).isEqualTo(owns);
    }

    @Test
    void readersAndWritersOfOtherFilesBlockNothing() throws Exception {
        open("<", log);
        open(">>", data.resolve("version-2/backup.log"));
        open(">>", home.resolve("log.1"));
        assertThat(check()).doesNotContain("uses this directory now");
        new RestoreTool(new DataLocation(config, null), true, false).check();
        start().close();
    }

    @Test
    void aRestoreIntoAnEmptyDirectoryIgnoresTheLiveServersPort() throws Exception {
        try (ZabraServer _ = start()) {
            data = Files.createDirectory(home.resolve("trial"));
            configure();
            RestoreTool restore = new RestoreTool(new DataLocation(config, null), false, false);
            restore.check();
            restore.cleanUp();
        }
    }

    @ParameterizedTest
    @CsvSource({"log.1, true", "zabra.lock, true", "server.log, false"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_LINUX)
    void aLogOrALockElsewhereShowsAnotherDirectory(String name, boolean shows) throws Exception {
        OwnerProcess other = new OwnerProcess(open(">>", home.resolve(name)).pid(), List.of());
        assertThat(other.usesOnlyOtherThan(new DataDirs(data, data, false))).isEqualTo(shows);
        OwnerProcess owner = new OwnerProcess(open(">>", log).pid(), List.of());
        assertThat(owner.usesOnlyOtherThan(new DataDirs(data, data, false))).isFalse();
    }

    /** A ZooKeeper that has not written since its start has no open log. */
    @ParameterizedTest
    @CsvSource({"0, clientPort", "1, the quorum port", "2, the election port"})
    void aProcessThatHoldsAPortMayOwnTheDirectory(int index, String name) throws Exception {
        Files.writeString(data.resolve("myid"), "1");
        configure(
                "initLimit=5\nsyncLimit=5\nstandaloneEnabled=false\nelectionPortBindRetry=1",
                "server.1=127.0.0.1:%d:%d".formatted(ports.get(1), ports.get(2)));
        try (ServerSocket _ =
                new ServerSocket(ports.get(index), 1, InetAddress.getLoopbackAddress())) {
            assertThatNothingWrites("Address already in use", "another process has " + name);
            assertThat(check()).contains("another port is not enough", "--accept=port-taken");
        }
    }
}
