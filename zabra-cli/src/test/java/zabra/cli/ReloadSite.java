package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import zabra.client.ClientException;
import zabra.client.Login;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.server.ServerEnvironment;
import zabra.tools.connect.ClientSettings;

/**
 * Servers whose files a test edits. Each has certificates and a JAAS file, which count only if a
 * line names them.
 */
final class ReloadSite implements AutoCloseable {
    static final String TLS =
            "tls.certificate=HOME/certs/server-SID/tls.crt tls.authority=HOME/certs/ca.crt"
                    + " tls.key=HOME/certs/server-SID/tls.key ";
    static final String BOTH = TLS + "client.portUnification=true portUnification=true ";
    static final String JAAS =
            "java.security.auth.login.config=HOME/jaas.conf"
                + " authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider ";
    static final String PROVES = "quorum.auth.learnerRequireSasl=true ";
    static final String DEMANDS = "quorum.auth.serverRequireSasl=true ";

    final InProcessEnsemble servers;
    final Path home;
    private final Map<Integer, Map<String, String>> settings = new TreeMap<>();

    ReloadSite(Path home, int count) throws IOException {
        this.home = home;
        servers =
                new InProcessEnsemble(
                        home,
                        sid -> List.copyOf(settings.getOrDefault(sid, settings.get(1)).values()));
        servers.lines.keySet().removeIf(sid -> sid > count);
        servers.lines.keySet().forEach(sid -> settings.put(sid, new LinkedHashMap<>()));
        set("forceSync=no");
        assertThat(
                        Run.of(
                                        "certificates",
                                        servers.file(1).toString(),
                                        home + "/certs",
                                        "--client=alice")
                                .err())
                .isEmpty();
        writeJaas("user_alice=secret", "user_zk=one", "username=zk password=one");
    }

    void writeJaas(String users, String members, String own) throws IOException {
        Files.writeString(
                home.resolve("jaas.conf"),
                section("Server", users)
                        + section("QuorumServer", members)
                        + section("QuorumLearner", own));
    }

    private static String section(String name, String options) {
        return name + " { DigestLoginModule required " + options + "; };\n";
    }

    /**
     * Writes lines, which spaces separate. A line that begins with {@code N:} is only for server N.
     * A key without a value is removed.
     */
    void set(String lines) throws IOException {
        for (Map.Entry<Integer, Map<String, String>> server : settings.entrySet()) {
            for (String given : lines.split(" ", -1)) {
                String line = given.replaceFirst("^" + server.getKey() + ":", "");
                if (!line.contains("=")) {
                    server.getValue().remove(line);
                } else if (!line.matches("\\d:.*")) {
                    server.getValue()
                            .put(
                                    line.split("=", 2)[0],
                                    line.replace("SID", server.getKey().toString())
                                            .replace("HOME", home.toString()));
                }
            }
            servers.write(server.getKey());
        }
    }

    /** A copy of the lines that {@link #set} has written for the server. */
    Map<String, String> linesOf(int sid) {
        return new LinkedHashMap<>(settings.get(sid));
    }

    void restore(int sid, Map<String, String> lines) throws IOException {
        settings.put(sid, new LinkedHashMap<>(lines));
        servers.write(sid);
    }

    /** Server 1 starts last, and so follows. */
    void start(ServerEnvironment environment) throws Exception {
        boolean alone = settings.size() == 1;
        if (!alone) {
            servers.start(environment.withJmx(false), 2, 3);
            servers.start(environment.withJmx(false), 1);
        } else {
            servers.launch(environment, 1);
        }
    }

    void start(String lines) throws Exception {
        set(lines);
        start(ServerEnvironment.system());
    }

    Run reload(String lines, String... options) throws IOException {
        set(lines);
        return servers.runLocally(("reload " + String.join(" ", options)).strip());
    }

    ZabraClient logIn(String user, String password) throws IOException {
        return ZabraClient.to(servers.address(1)).login(login(user, password)).connect();
    }

    Login login(String user, String password) throws IOException {
        Path jaas =
                Files.writeString(
                        home.resolve("client.conf"),
                        section("Client", "username=" + user + " password=" + password));
        Path file =
                Files.writeString(
                        home.resolve("client.properties"),
                        "java.security.auth.login.config=" + jaas);
        return ClientSettings.read(null, file).login().orElseThrow();
    }

    ZabraClient connectWithTls() throws IOException {
        return ZabraClient.to(servers.address(1))
                .tls(ClientSettings.read(home.resolve("certs/alice"), null).tls().orElseThrow())
                .connect();
    }

    /** The error of a request, or OK. */
    static ErrorCode outcome(Callable<?> request) throws Exception {
        try {
            request.call();
            return ErrorCode.OK;
        } catch (ClientException e) {
            return e.code();
        }
    }

    ErrorCode write(int sid, int bytes) throws Exception {
        try (ZabraClient client = servers.connect(sid)) {
            return outcome(() -> client.set("/", new byte[bytes], -1).await());
        }
    }

    /** False if the condition does not hold within a minute. */
    static boolean eventually(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.call()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(10_000_000);
        }
        return true;
    }

    @Override
    public void close() {
        servers.close();
    }
}
