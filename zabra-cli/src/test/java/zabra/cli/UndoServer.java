package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.protocol.Acl;
import zabra.server.ZabraServer;

/** A server with a zoo.cfg, its sessions, and the commands of a test of undo. */
final class UndoServer implements AutoCloseable {
    /** What an undo must bring back of a znode. */
    record Value(String data, List<Acl> acl, boolean ephemeral) {}

    private final Path home;
    private final ZabraServer server;
    private final List<ZabraClient> clients = new ArrayList<>();
    private final ZabraClient reader;

    UndoServer(Path home, String... settings) throws Exception {
        this.home = home;
        server =
                TestServer.start(
                        home.resolve("data"),
                        Stream.concat(
                                        Stream.of(
                                                "admin.enableServer=false",
                                                "keeper.extensions=true",
                                                "enforceQuota=true",
                                                "preAllocSize=64",
                                                "forceSync=no"),
                                        Stream.of(settings))
                                .toArray(String[]::new));
        Files.writeString(home.resolve("zoo.cfg"), "dataDir=" + home.resolve("data"));
        reader = connect();
    }

    /** Opens a session of the user ann. */
    ZabraClient connect() throws InterruptedException {
        ZabraClient client = ZabraClient.to(address()).connect();
        clients.add(client);
        client.addAuth("digest", "ann:secret".getBytes(UTF_8)).await();
        return client;
    }

    String address() {
        return "127.0.0.1:" + server.clientPort();
    }

    /** {@code ~} is the test's directory, and {@code LIVE} names the server. */
    String[] words(String line) {
        return Stream.of(line.split(" ", -1))
                .map(word ->
                        word.replace("~", home.toString()).replace("LIVE", "--server=" + address()))
                .toArray(String[]::new);
    }

    Run run(String line) {
        return Run.of(words(line));
    }

    Run run(int code, String line) {
        Run run = run(line);
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }

    /** Runs the command in the line after the one that begins with {@code offer}. */
    Run runOffered(String output, String offer) {
        List<String> lines = output.lines().dropWhile(line -> !line.startsWith(offer)).toList();
        assertThat(lines).as("%s in %s", offer, output).isNotEmpty();
        return paste(lines.get(1));
    }

    /** Lets a shell split a printed command into words, runs it, and expects success. */
    Run paste(String command) {
        try {
            Process shell = new ProcessBuilder("sh").start();
            try (Writer script = shell.outputWriter(UTF_8)) {
                script.write("zabra() { printf '%s\\0' \"$@\"; }\n" + command + " --yes\n");
            }
            String words = new String(shell.getInputStream().readAllBytes(), UTF_8);
            Run run = Run.of(Pattern.compile("\0").splitAsStream(words).toArray(String[]::new));
            assertThat(run.code()).as("%s: %s", command, run).isZero();
            return run;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns null if the znode does not exist. */
    Value value(String path) throws InterruptedException {
        if (reader.exists(path).await().isEmpty()) {
            return null;
        }
        Reply<Znode> reply = reader.get(path);
        List<Acl> acl = reader.getAcl(path).await().acl();
        Znode znode = reply.await();
        return new Value(
                znode.data() == null ? null : new String(znode.data(), UTF_8),
                acl,
                znode.stat().ephemeralOwner() != 0);
    }

    Map<String, Value> tree(String path) throws InterruptedException {
        Map<String, Value> tree = new TreeMap<>();
        Value value = value(path);
        if (value != null) {
            tree.put(path, value);
            for (String name : reader.children(path).await().names()) {
                tree.putAll(tree(path + "/" + name));
            }
        }
        return tree;
    }

    @Override
    public void close() {
        clients.forEach(ZabraClient::close);
        server.close();
    }
}
