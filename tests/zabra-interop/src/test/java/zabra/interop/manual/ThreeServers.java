package zabra.interop.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** The directories of three servers, and a shell for the commands of a page. */
abstract class ThreeServers {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir Path home;
    Shell shell;
    private final Map<Integer, ZabraServer> running = new TreeMap<>();
    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    @BeforeEach
    void installAll() throws IOException {
        for (int i = 0; i < 9; i++) {
            ports.add(OwnPorts.next());
        }
        shell = new Shell(home, Map.of());
        for (int sid = 1; sid <= 3; sid++) {
            install(sid);
        }
    }

    String address(int sid) {
        return "127.0.0.1:" + ports.get(sid + 5);
    }

    /** Runs a command in the background, in a server's directory, until {@link #stopAll}. */
    Process spawn(int sid, List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(place(sid).toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        home.resolve(sid + ".log").toFile()));
        builder.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        processes.add(builder.start());
        return processes.getLast();
    }

    Process spawn(int sid, ServerKind kind) throws IOException {
        return spawn(
                sid,
                JavaCommand.of(
                        kind, ServerOptions.defaults(), place(sid).resolve("zoo.cfg").toString()));
    }

    static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    /** Gives a server an empty disk. */
    void loseDisk(int sid) throws IOException {
        Files.move(place(sid), home.resolve("lost" + sid));
        install(sid);
    }

    void stop(int sid) {
        running.remove(sid).close();
    }

    @AfterEach
    void stopAll() {
        running.values().forEach(ZabraServer::close);
        running.clear();
        processes.forEach(ThreeServers::kill);
        processes.clear();
    }

    void create(int sid, String path) throws InterruptedException {
        try (ZabraClient client = client(sid)) {
            client.create(path, new byte[0]).await();
        }
    }

    ZabraClient client(int sid) {
        return ZabraClient.to(address(sid)).connectionWait(Duration.ofMinutes(1)).connect();
    }

    /** The last command with this word that a command has printed. */
    static String printed(String word, String output) {
        return output.lines()
                .filter(line -> line.startsWith("  zabra ") && line.contains(word))
                .reduce((_, last) -> last)
                .orElseThrow(() -> new AssertionError(output));
    }

    /** Types a command on some servers, and returns what the last one has printed. */
    String onEach(String command, int... sids) throws IOException, InterruptedException {
        String output = "";
        for (int sid : sids) {
            output = shell.type(place(sid), command);
        }
        return output;
    }

    Path place(int sid) {
        return home.resolve(Integer.toString(sid));
    }

    String line(int sid) {
        return "server.%d=127.0.0.1:%d:%d;127.0.0.1:%d\n"
                .formatted(sid, ports.get(sid - 1), ports.get(sid + 2), ports.get(sid + 5));
    }

    void install(int sid) throws IOException {
        Path data = Files.createDirectories(place(sid).resolve("data"));
        Files.writeString(data.resolve("myid"), Integer.toString(sid));
        configure(sid, line(1) + line(2) + line(3));
    }

    void configure(int sid, String lines) throws IOException {
        Files.writeString(
                place(sid).resolve("zoo.cfg"),
                "tickTime=500\ninitLimit=20\nsyncLimit=10\npreAllocSize=64\n"
                        + "admin.enableServer=false\nreconfigEnabled=true\n"
                        + "dataDir="
                        + place(sid).resolve("data")
                        + "\n"
                        + lines);
    }

    /** A server that joined after the first writes could get a snapshot, and lack their log. */
    void startAndAwaitAll() throws Exception {
        start(1, 2, 3);
        for (ZabraServer server : running.values()) {
            Await.until(
                    "all servers serve",
                    TIMEOUT,
                    () -> FourLetterWord.ask(server.clientPort(), "srvr").contains("Mode:"));
        }
    }

    void start(int... sids) throws Exception {
        for (int sid : sids) {
            ServerConfig config =
                    ConfigReader.of(Map.of(), new Properties())
                            .read(place(sid).resolve("zoo.cfg"), List.of())
                            .config();
            config.dirs().create();
            running.put(sid, ZabraServer.start(config));
        }
    }
}
