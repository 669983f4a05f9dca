package zabra.interop.manual;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.tools.backup.ObjectStore;

/** A real S3 store on this machine. It needs {@code weed} on the PATH. */
final class SeaweedFs implements AutoCloseable {
    static final String STORE = "s3://backups/zabra";

    private final Path directory;
    private final int port;
    private final List<String> command =
            new ArrayList<>(
                    List.of(
                            "weed",
                            "server",
                            "-s3",
                            "-ip=127.0.0.1",
                            "-master.telemetry=false",
                            "-master.peers=none",
                            "-master.volumeSizeLimitMB=512",
                            "-volume.max=32",
                            "-s3.port.iceberg=0",
                            "-dir=.",
                            "-s3.config=s3.json",
                            "-s3.localSocket=s3.sock",
                            "-filer.localSocket=filer.sock"));
    private Process process;

    SeaweedFs(Path home) throws IOException {
        assumeThat(Stream.of(System.getenv("PATH").split(":", -1)))
                .as("weed")
                .anyMatch(place -> Files.isExecutable(Path.of(place, "weed")));
        directory = Files.createDirectory(home.resolve("weed"));
        Files.writeString(
                directory.resolve("s3.json"),
"""
{"identities": [{"name": "test", "actions": ["Admin"],
  "credentials": [{"accessKey": "key", "secretKey": "secret"}]}]}
""");
        port = OwnPorts.next();
        for (String part : List.of("master", "volume", "filer", "s3")) {
            command.add("-" + part + ".port=" + (part.equals("s3") ? port : OwnPorts.next()));
            command.add("-" + part + ".port.grpc=" + OwnPorts.next());
        }
    }

    Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL",
                "http://127.0.0.1:" + port,
                "AWS_ACCESS_KEY_ID",
                "key",
                "AWS_SECRET_ACCESS_KEY",
                "secret",
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_SESSION_TOKEN",
                "");
    }

    /** The first upload of an administrator creates the bucket. */
    void start() throws IOException {
        process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("weed.log").toFile())
                        .start();
        ObjectStore store = ObjectStore.open(STORE, environment());
        Await.until(
                "the store accepts objects",
                Duration.ofMinutes(2),
                () -> {
                    store.put("probe", new byte[4096]);
                    return true;
                });
    }

    void kill() {
        if (process != null) {
            ThreeServers.kill(process);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
