package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import zabra.client.FourLetterWord;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumCodec;
import zabra.protocol.quorum.QuorumMessage;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.tree.acl.DigestAuthProvider;

/** Three voters in the process of a test. Each has a zoo.cfg, and a fourth id has free ports. */
final class InProcessEnsemble implements AutoCloseable {

    /** The values of the server lines, which a test may change before a start. */
    final Map<Integer, String> lines = new TreeMap<>();

    /** The system properties that the servers see. */
    final Properties flags = new Properties();

    private final Path home;
    private final IntFunction<List<String>> settings;
    private final List<Integer> ports;
    private final Map<Integer, ZabraServer> running = new TreeMap<>();

    InProcessEnsemble(Path home, IntFunction<List<String>> settings) throws IOException {
        this.home = home;
        this.settings = settings;
        ports = OwnPorts.next(16);
        for (int sid = 1; sid <= 3; sid++) {
            lines.put(sid, quorumAddress(sid) + ";" + address(sid));
        }
    }

    /** The identity of a user whose password is {@code secret}. */
    static String digest(String user) {
        return "digest:" + DigestAuthProvider.digest("SHA1", user + ":secret");
    }

    void removeClientPortsFromLines() {
        lines.replaceAll((sid, _) -> quorumAddress(sid));
    }

    int clientPort(int sid) {
        return ports.get(sid - 1);
    }

    int quorumPort(int sid) {
        return ports.get(sid + 3);
    }

    int electionPort(int sid) {
        return ports.get(sid + 7);
    }

    int consolePort(int sid) {
        return ports.get(sid + 11);
    }

    String address(int sid) {
        return "127.0.0.1:" + clientPort(sid);
    }

    String quorumAddress(int sid) {
        return "127.0.0.1:" + quorumPort(sid) + ":" + electionPort(sid);
    }

    Path file(int sid) {
        return home.resolve("s" + sid + "/zoo.cfg");
    }

    /** Returns when these servers serve. */
    void start(int... sids) throws Exception {
        start(ServerEnvironment.system(), sids);
    }

    void start(ServerEnvironment environment, int... sids) throws Exception {
        launch(environment, sids);
        for (int sid : sids) {
            connect(sid, "starter").close();
        }
    }

    /** Does not wait for a quorum. */
    void launch(ServerEnvironment environment, int... sids) throws Exception {
        for (int sid : sids) {
            ServerConfig config =
                    ConfigReader.of(Map.of(), flags).read(write(sid), List.of()).config();
            running.put(sid, ZabraServer.start(config, environment));
        }
    }

    /** Writes the zoo.cfg with the present settings. */
    Path write(int sid) throws IOException {
        Path data = Files.createDirectories(file(sid).getParent());
        Files.writeString(data.resolve("myid"), sid + "\n");
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "dataDir=" + data,
                                "initLimit=10",
                                "syncLimit=5",
                                "preAllocSize=64",
                                "admin.enableServer=false"));
        if (!lines.get(sid).contains(";")) {
            all.add("clientPort=" + clientPort(sid));
        }
        all.addAll(settings.apply(sid));
        lines.forEach((id, line) -> all.add("server." + id + "=" + line));
        return Files.write(file(sid), all);
    }

    ZabraClient connect(int sid, String... users) throws InterruptedException {
        ZabraClient client = ZabraClient.to(address(sid)).connect();
        for (String user : users) {
            client.addAuth("digest", (user + ":secret").getBytes(UTF_8)).await();
        }
        client.sync("/").await();
        return client;
    }

    String ask(int sid, String word) throws IOException {
        return FourLetterWord.ask(
                InetSocketAddress.createUnresolved("127.0.0.1", clientPort(sid)),
                word,
                60_000,
                Socket::new);
    }

    /** Whether one of the servers 1 to 3 offers its epoch to an observer with this number. */
    boolean offersAnEpochTo(long observer) throws IOException {
        JuteWriter out = new JuteWriter();
        QuorumCodec.write(out, new QuorumMessage.ObserverInfo(0, LearnerInfo.of(observer, 0)));
        boolean offered = false;
        for (int sid = 1; sid <= 3; sid++) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), quorumPort(sid))) {
                socket.getOutputStream().write(out.toByteArray());
                offered |= socket.getInputStream().read() >= 0;
            }
        }
        return offered;
    }

    /** Runs a command with the zoo.cfg of server 1 as its last argument. */
    Run runLocally(String line) {
        return Run.of(
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(file(1).toString()))
                        .toArray(String[]::new));
    }

    void stop(int sid) {
        Optional.ofNullable(running.remove(sid)).ifPresent(ZabraServer::close);
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
