package zabra.server.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.fixtures.OwnPorts;
import zabra.server.config.DataDirs;
import zabra.storage.Processes;

/** A user who is not root looks at processes whose open files Linux hides. */
@Tag("slow")
final class OtherUsersTest {
    private static final int JOB = 54_321;
    private static final String LISTEN =
            "import socket, sys; s = socket.create_server(('127.0.0.1', int(sys.argv[1])));"
                    + " print(flush=True); input()";

    /** The job may read the classes, wherever they are. */
    private static final String AS_JOB =
            "--reuid="
                    + JOB
                    + " --regid="
                    + JOB
                    + " --inh-caps=+dac_read_search --ambient-caps=+dac_read_search";

    @TempDir Path home;
    private final List<Process> others = new ArrayList<>();
    private int port;
    private Path data;
    private Path version;

    @BeforeEach
    void makeTheDirectoryOfTheJob() throws IOException {
        assumeTrue(Processes.owner(home) == 0, "needs root, who may change the user");
        port = OwnPorts.next(1).getFirst();
        data = home.resolve("data");
        version = Files.createDirectories(data.resolve("version-2"));
        for (Path each : List.of(data, version, Files.createFile(version.resolve("log.1")))) {
            Files.setAttribute(each, "unix:uid", JOB);
        }
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void endOthers() throws InterruptedException {
        for (Process other : others) {
            other.destroyForcibly().waitFor();
        }
    }

    private static Process start(String user, String... command) throws IOException {
        return new ProcessBuilder(
                        Stream.concat(
                                        Stream.of(
                                                ("setpriv --clear-groups " + user).split(" ", -1)),
                                        Stream.of(command))
                                .toList())
                .redirectErrorStream(true)
                .start();
    }

    private Process listen(String user, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("/usr/bin/python3", "-c", LISTEN, "" + port));
        command.addAll(List.of(arguments));
        Process other = start(user, command.toArray(String[]::new));
        others.add(other);
        assertThat(other.getInputStream().read()).isEqualTo('\n');
        return other;
    }

    /** Prints what the job sees. */
    static final class Job {
        public static void main(String[] args) {
            DataDirs dirs = new DataDirs(Path.of(args[0]), Path.of(args[0]), false);
            System.out.println(
                    "elsewhere=" + PortHolder.isElsewhere(Integer.parseInt(args[1]), dirs));
            System.out.println(HiddenProcesses.ofWriter(dirs.logFiles().resolve("log.1")));
        }
    }

    private String seenByTheJob() throws IOException {
        Process job =
                start(
                        AS_JOB,
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Job.class.getName(),
                        data.toString(),
                        "" + port);
        try (var out = job.inputReader()) {
            return out.readAllAsString();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--reuid=54321 --regid=54322, true",
        "--reuid=54321 --regid=54321 --inh-caps=+net_bind_service --ambient-caps=+net_bind_service,"
                + " true",
        "--reuid=54321 --regid=54321, false",
        "--reuid=54322 --regid=54322, false"
    })
    void theCheckNamesAHiddenProcessOfTheUserOfTheLog(String user, boolean named)
            throws IOException {
        long pid = listen(user).pid();
        assertThat(seenByTheJob()).contains(named ? "process " + pid : "Optional.empty");
    }

    @ParameterizedTest
    @CsvSource({
        "54322, rwx------, rwxrwxr-x, true",
        "54322, rwxr-xr-x, rwxr-xr-x, true",
        "54322, rwxr-xr-x, rwxrwxr-x, false",
        "54321, rwx------, rwxr-xr-x, false"
    })
    void aUserWhoCannotWriteTheDirectoryHasNoServerThere(
            int user, String ofData, String ofVersion, boolean elsewhere) throws IOException {
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString(ofData));
        Files.setPosixFilePermissions(version, PosixFilePermissions.fromString(ofVersion));
        listen("--reuid=" + user + " --regid=54322");
        assertThat(seenByTheJob()).contains("elsewhere=" + elsewhere);
    }

    @Test
    void theUserOfAProxyTellsNothing() throws IOException {
        listen("--reuid=54322 --regid=54322", "-host-port", "" + port);
        assertThat(seenByTheJob()).contains("elsewhere=false");
    }

    @Test
    void theConfigurationOfAServerShowsAnotherDirectoryUnlessItsUserHasWrittenHere()
            throws IOException {
        Files.setPosixFilePermissions(version, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path config = Files.writeString(home.resolve("zoo.cfg"), "dataDir=" + data);
        listen(
                "--reuid=54322 --regid=54322",
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                config.toString());
        assertThat(seenByTheJob()).contains("elsewhere=false");
        Files.writeString(config, "dataDir=" + home.resolve("live"));
        assertThat(seenByTheJob()).contains("elsewhere=true");
        Files.setAttribute(Files.createFile(version.resolve("currentEpoch")), "unix:uid", 54_322);
        assertThat(seenByTheJob()).contains("elsewhere=false");
    }
}
