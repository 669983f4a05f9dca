package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.tools.keys.BackupKeys;

/** A continuous backup in its own process, which starts before all that it needs. */
@Tag("slow")
final class LateBackupTest {
    @TempDir Path home;
    private Process backup;
    private BufferedReader lines;

    @AfterEach
    void stop() throws InterruptedException {
        backup.destroyForcibly().waitFor();
    }

    private void awaitLine(String text) throws IOException {
        List<String> seen = new ArrayList<>();
        do {
            seen.add(lines.readLine());
            assertThat(seen).as("lines before \"%s\"", text).doesNotContainNull();
        } while (!seen.getLast().contains(text));
    }

    private static String metrics(int port) throws IOException {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void waitsForItsPortItsKeyItsServerAndItsStore() throws Exception {
        int port = OwnPorts.next();
        int clientPort = OwnPorts.next();
        Path data = home.resolve("data");
        Path config =
                Files.write(
                        home.resolve("zoo.cfg"),
                        List.of(
                                "dataDir=" + data,
                                "clientPort=" + clientPort,
                                "clientPortAddress=127.0.0.1",
                                "preAllocSize=64",
                                "admin.enableServer=false"));
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            backup =
                    new ProcessBuilder(
                                    Run.process(
                                            "backup",
                                            config.toString(),
                                            "--to=" + home.resolve("store"),
                                            "--key-file=" + home.resolve("key"),
                                            "--metrics-address=127.0.0.1",
                                            "--metrics-port=" + port))
                            .redirectErrorStream(true)
                            .start();
            lines = backup.inputReader(UTF_8);
            awaitLine("The backup runs without metrics");
        }
        awaitLine("tries again: cannot read the key");

        BackupKeys.create(home.resolve("key"));
        awaitLine("tries again: 127.0.0.1:" + clientPort);
        assertThat(metrics(port))
                .contains("backup_age_seconds +Inf")
                .doesNotContain("backup_failures_total 0");

        Files.writeString(Files.createDirectory(data).resolve("myid"), "7");
        ServerConfig read = ConfigReader.ofThisProcess().read(config, List.of()).config();
        read.dirs().create();
        try (ZabraServer _ = ZabraServer.start(read, ServerEnvironment.system())) {
            awaitLine("Create or mount it");
            Files.createDirectory(home.resolve("store"));
            awaitLine("Began " + home.resolve("store/server7-"));
            awaitLine("The backup is up to date");
            assertThat(metrics(port)).doesNotContain("+Inf");
        }
    }
}
