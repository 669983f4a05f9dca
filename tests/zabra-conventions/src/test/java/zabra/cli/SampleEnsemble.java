package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import zabra.fixtures.OwnPorts;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;

/** A leader and an observer in this process, whose real output goes into the reference. */
final class SampleEnsemble implements AutoCloseable {
    private final Path home;
    private final List<Integer> ports = OwnPorts.next(8);
    private final List<ZabraServer> servers = new ArrayList<>();

    SampleEnsemble(Path home) throws IOException, ConfigException {
        this.home = home;
        start(1);
        start(2);
        run("shell --wait -s 127.0.0.1:" + ports.get(5) + " create /app");
        run("shell -s SERVER setquota -B 100 /app");
        run("limit set app --path /app --requests 100000 ~/1.cfg");
    }

    private void start(int id) throws IOException, ConfigException {
        Path data = Files.createDirectory(home.resolve("data" + id));
        Files.writeString(data.resolve("myid"), Integer.toString(id));
        String config =
                """
                initLimit=20
                syncLimit=20
                preAllocSize=64
                standaloneEnabled=false
                admin.enableServer=false
                keeper.extensions=true
                enforceQuota=true
                load.administrators=ip:127.0.0.1
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpHost=127.0.0.1
                server.1=127.0.0.1:%d:%d;127.0.0.1:%d
                server.2=127.0.0.1:%d:%d:observer;127.0.0.1:%d
                metricsProvider.httpPort=%d
                dataDir=%s
                """
                        .formatted(
                                ports.get(0),
                                ports.get(1),
                                ports.get(2),
                                ports.get(3),
                                ports.get(4),
                                ports.get(5),
                                ports.get(5 + id),
                                data);
        Path file = Files.writeString(home.resolve(id + ".cfg"), config);
        servers.add(
                ZabraServer.start(
                        ConfigReader.of(Map.of(), new Properties())
                                .read(file, List.of())
                                .config()));
    }

    /**
     * Runs a command that must succeed, and returns all its output. {@code ~} is the directory, and
     * SERVER the leader.
     */
    String run(String line) {
        return run(0, line);
    }

    String run(int exitCode, String line) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        String[] words =
                Stream.of(line.split(" ", -1))
                        .map(word ->
                                word.replace("SERVER", "127.0.0.1:" + ports.get(2))
                                        .replace("~", home.toString()))
                        .toArray(String[]::new);
        int code = Main.execute(writer, writer, _ -> false, words);
        assertThat(code).as("%s: %s", line, output).isEqualTo(exitCode);
        return output.toString();
    }

    /** Returns the leader's page for Prometheus. */
    String metrics() throws IOException {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + ports.get(6) + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        servers.reversed().forEach(ZabraServer::close);
    }
}
