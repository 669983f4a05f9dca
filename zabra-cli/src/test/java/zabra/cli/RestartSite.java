package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.client.ClientBuilder;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.json.JsonReader;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.server.ServerEnvironment;
import zabra.server.config.ConfigException;
import zabra.server.config.OtherValues;
import zabra.tools.connect.ClientSettings;

/**
 * Three servers whose files a test changes. It asks the status and the check whether a server may
 * stop, restarts the server, and looks whether the old clients can work again.
 */
final class RestartSite implements AutoCloseable {
    static final String LOGINS = ReloadSite.JAAS + "quorum.auth.enableSasl=true ";

    /** The servers need TLS and a login from each other. Clients may use both. */
    static final String SECURED =
            ReloadSite.TLS
                    + "client.portUnification=true "
                    + LOGINS
                    + ReloadSite.PROVES
                    + ReloadSite.DEMANDS;

    private static final ServerEnvironment ENVIRONMENT = ServerEnvironment.system().withJmx(false);
    private static final List<String> LATE =
            List.of("server-late", "ensemble-failover-unknown", "no answer");
    private static final int REPEATS = 5;

    /** How a client shows who it is. */
    enum Kind {
        DIGEST,
        SASL,
        CERTIFICATE
    }

    /**
     * @param status yes, no or unknown
     */
    record Answer(String status, boolean checkPasses, String text) {
        boolean isYes() {
            return status.equals("yes");
        }

        boolean mayBeLate() {
            return isYes() != checkPasses || LATE.stream().anyMatch(text::contains);
        }
    }

    final ReloadSite files;
    private final List<ZabraClient> clients = new ArrayList<>();

    RestartSite(Path home, String lines) throws Exception {
        files = new ReloadSite(home, 3);
        files.servers.removeClientPortsFromLines();
        assertThat(Run.of("certificates", file(1), home + "/others").code()).isZero();
        Files.writeString(
                home.resolve("other.conf"),
                Files.readString(home.resolve("jaas.conf")).replaceAll("one|secret", "other"));
        Files.createDirectory(home.resolve("empty"));
        // No test may open the fixed default ports.
        files.set("1:metricsProvider.httpPort=" + OwnPorts.next());
        files.set("1:admin.serverPort=" + OwnPorts.next());
        files.set("failover.timeoutMs=15000 " + lines);
        files.servers.launch(ENVIRONMENT, 2, 3);
        files.servers.launch(ENVIRONMENT, 1);
    }

    private String file(int sid) {
        return files.servers.file(sid).toString();
    }

    /** Replaces the placeholder of a port in a generated line. */
    static String withPort(String line) throws IOException {
        return line.endsWith(OtherValues.FREE_PORT)
                ? line.replace(OtherValues.FREE_PORT, Integer.toString(OwnPorts.next()))
                : line;
    }

    /** Connects one client of each kind to the server. Each writes a znode that only it may use. */
    void work(int sid, List<Kind> kinds) throws Exception {
        for (Kind kind : kinds) {
            ClientBuilder builder =
                    ZabraClient.to(files.servers.address(sid))
                            .sessionTimeout(Duration.ofSeconds(30))
                            .connectionWait(Duration.ofSeconds(20));
            switch (kind) {
                case DIGEST -> {}
                case SASL -> builder.login(files.login("alice", "secret"));
                case CERTIFICATE ->
                        builder.tls(
                                ClientSettings.read(files.home.resolve("certs/alice"), null)
                                        .tls()
                                        .orElseThrow());
            }
            ZabraClient client = builder.connect();
            clients.add(client);
            if (kind == Kind.DIGEST) {
                client.addAuth("digest", "alice:secret".getBytes(UTF_8)).await();
            }
            List<Acl> own = List.of(new Acl(Acl.ALL, new Id("auth", "")));
            client.createOrSet("/" + kind, new byte[20_000], own).await();
            client.getAll(List.of("/" + kind, "/" + kind)).await();
            client.create("/lock-", null, CreateMode.EPHEMERAL_SEQUENTIAL, own).await();
        }
    }

    /** Restarts the server with these lines, before it has tested its next start. */
    void reset(int sid, Map<String, String> lines, List<Kind> kinds) throws Exception {
        disconnect();
        files.servers.stop(sid);
        files.restore(sid, lines);
        assertThat(restart(sid, kinds)).isEmpty();
    }

    /**
     * Asks until the answer has the text, because a server reads its files at most once a second.
     */
    Answer ask(int sid, String text) throws Exception {
        Answer[] last = new Answer[1];
        ReloadSite.eventually(() -> {
            last[0] = ask(sid);
            return last[0].text.contains(text);
        });
        return ask(sid);
    }

    /** Asks again while evidence is late or the answers differ, because the machine may be busy. */
    Answer ask(int sid) throws Exception {
        Answer answer = askOnce(sid);
        for (int i = 0; i < REPEATS && answer.mayBeLate(); i++) {
            answer = askOnce(sid);
        }
        return answer;
    }

    private Answer askOnce(int sid) throws IOException {
        Run check = Run.of("check", file(sid));
        Run status = Run.of("status", "--json", file(sid));
        return new Answer(mayStop(status, sid), check.code() == 0, status + "\n" + check);
    }

    /** A status that cannot read the file gives no yes. */
    private static String mayStop(Run status, long sid) throws IOException {
        Object servers =
                status.out().isEmpty()
                        ? null
                        : ((Map<?, ?>) JsonReader.read(status.out())).get("servers");
        return Stream.ofNullable((List<?>) servers)
                .flatMap(List::stream)
                .map(one -> (Map<?, ?>) one)
                .filter(one -> ((Number) one.get("id")).longValue() == sid)
                .map(one -> String.valueOf(one.get("mayStop")))
                .findFirst()
                .orElse("no");
    }

    /** Restarts the server with its files. Empty if the clients can work there afterwards. */
    Optional<String> restart(int sid, List<Kind> kinds) throws Exception {
        disconnect();
        files.servers.stop(sid);
        try {
            files.servers.launch(ENVIRONMENT, sid);
            work(sid, kinds);
            return Optional.empty();
        } catch (IOException | ConfigException | ClientException e) {
            return Optional.of(e.toString());
        }
    }

    private void disconnect() {
        clients.forEach(ZabraClient::close);
        clients.clear();
    }

    @Override
    public void close() {
        disconnect();
        files.close();
    }
}
