package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static zabra.cli.ReloadSite.BOTH;
import static zabra.cli.ReloadSite.JAAS;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.client.ClientException;
import zabra.client.SessionState;
import zabra.client.Sockets;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.server.config.ConfigChange;
import zabra.tools.connect.ClientSettings;

/**
 * Goes through each source of an administrator's right, and each place that remembers an identity:
 * a connection, a login in the console, and a connection that logs in later. The admin server and
 * the other members remember none, because each call brings its identities.
 */
@Tag("slow")
final class RightsTest {
    private static final String ADMINISTRATOR = "load.administrators=sasl:bob";
    private static final String BOB = "user_alice=secret user_bob=secret";

    /** How the user proves who he is. */
    enum Proof {
        DIGEST,
        SASL,
        CERTIFICATE
    }

    interface Edit {
        void apply(ReloadSite site) throws IOException;
    }

    /**
     * @param base the lines at the start
     * @param grant null if the server starts with the right
     */
    record Source(String name, Proof proof, String user, String base, Edit grant, Edit revoke) {
        @Override
        public String toString() {
            return name;
        }
    }

    @TempDir Path home;
    private ReloadSite site;

    @BeforeEach
    void install() throws IOException {
        site = new ReloadSite(home, 1);
        Files.createDirectory(home.resolve("users"));
        site.writeJaas("user_alice=secret", "", "");
        assertThat(
                        Run.of(
                                        "certificates",
                                        site.servers.file(1).toString(),
                                        home + "/other",
                                        "--client=bob")
                                .code())
                .isZero();
        String own = Files.readString(home.resolve("certs/ca.crt"));
        Files.writeString(home.resolve("other/bob/ca.crt"), own);
        Files.writeString(
                home.resolve("trusted"), own + Files.readString(home.resolve("other/ca.crt")));
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private static Source key(Proof proof, String line) {
        String key = line.split("=", 2)[0];
        return new Source(
                key,
                proof,
                "bob",
                "",
                site -> {
                    site.writeJaas(BOB, "", "");
                    site.set(line);
                },
                site -> site.set(key));
    }

    private static Source inJaas(String name, String base, String after) {
        return new Source(
                name,
                Proof.SASL,
                "bob",
                base,
                site -> site.writeJaas(BOB, "", ""),
                site -> site.writeJaas(after, "", ""));
    }

    private static Source inDirectory(String name, Edit revoke) {
        return new Source(
                name,
                Proof.SASL,
                "bob",
                ADMINISTRATOR,
                site -> {
                    site.writeJaas(
                            "user_alice=secret usersDirectory=\"" + site.home + "/users\"", "", "");
                    Files.writeString(site.home.resolve("users/bob"), "secret");
                },
                revoke);
    }

    private static Source superPassword(String after) {
        String key = "SASLAuthenticationProvider.superPassword";
        return new Source(
                key + after,
                Proof.SASL,
                "super",
                ADMINISTRATOR,
                site -> site.set(key + "=secret"),
                site -> site.set(key + after));
    }

    static Stream<Source> sources() {
        String digest = InProcessEnsemble.digest("bob");
        return Stream.of(
                key(Proof.DIGEST, "load.administrators=" + digest),
                key(Proof.SASL, ADMINISTRATOR),
                key(Proof.CERTIFICATE, "load.administrators=x509:CN=bob"),
                key(
                        Proof.DIGEST,
                        "DigestAuthenticationProvider.superDigest="
                                + digest.replace("digest:", "")),
                key(Proof.SASL, "superUser=bob"),
                key(Proof.SASL, "superUser.1=bob"),
                key(Proof.CERTIFICATE, "X509AuthenticationProvider.superUser=CN=bob"),
                superPassword(""),
                superPassword("=other"),
                inJaas("a removed administrator", ADMINISTRATOR, "user_alice=secret"),
                inJaas("a removed super user", "superUser=bob", "user_alice=secret"),
                inJaas("a user behind //", ADMINISTRATOR, "user_alice=secret // user_bob=secret\n"),
                inJaas("a user in /* */", ADMINISTRATOR, "user_alice=secret /* user_bob=secret */"),
                inJaas("a changed password", ADMINISTRATOR, "user_alice=secret user_bob=other"),
                inDirectory("a removed file", site -> Files.delete(site.home.resolve("users/bob"))),
                inDirectory(
                        "a changed file",
                        site -> Files.writeString(site.home.resolve("users/bob"), "other")),
                new Source(
                        "a removed authority",
                        Proof.CERTIFICATE,
                        "bob",
                        "load.administrators=x509:CN=bob",
                        null,
                        site ->
                                Files.writeString(
                                        site.home.resolve("trusted"),
                                        Files.readString(site.home.resolve("certs/ca.crt")))),
                new Source(
                        "an authority behind #",
                        Proof.CERTIFICATE,
                        "bob",
                        "load.administrators=x509:CN=bob",
                        null,
                        site ->
                                Files.writeString(
                                        site.home.resolve("trusted"),
                                        Files.readString(site.home.resolve("other/ca.crt"))
                                                        .replaceAll("(?m)^", "# ")
                                                + Files.readString(
                                                        site.home.resolve("certs/ca.crt")))));
    }

    @Test
    void eachLiveKeyThatNamesAPrivilegedUserIsASource() {
        assertThat(sources().map(Source::name))
                .containsAll(
                        ConfigChange.liveKeys().stream()
                                .filter(key -> key.matches("(?i).*(super|admin).*"))
                                .toList());
    }

    @ParameterizedTest
    @MethodSource("sources")
    void aRightNeedsAConfirmationAndEndsWithItsSource(Source source) throws Exception {
        site.start(
                BOTH
                        + JAAS
                        + "tls.authority=HOME/trusted nio.sessionlessCnxnTimeout=0 console.port="
                        + site.servers.consolePort(1)
                        + " "
                        + source.base);
        if (source.grant != null) {
            source.grant.apply(site);
            assertThat(site.reload("").out())
                    .containsPattern("to confirm .*(administrator|super user)");
            assertThat(site.reload("", "--yes").code()).isZero();
        }
        ConsoleCaller console = console(source);
        try (ZabraClient client = connect(source, sockets(source));
                Socket early = earlyConnection()) {
            assertThat(isAdministrator(client)).isTrue();
            assertThat(console.call("state", "{}")).contains("'administrator':true");

            source.revoke.apply(site);
            assertThat(site.reload("", "--yes").code()).isZero();

            // Only the certificate files are read later, by a timer.
            assertThat(
                            source.grant == null
                                    ? ReloadSite.eventually(() -> !isAdministrator(client))
                                    : !isAdministrator(client))
                    .as("the connection has lost the right")
                    .isTrue();
            assertThat(fails(() -> console.call("state", "{}").contains("'administrator':true")))
                    .as("the console has lost the right")
                    .isTrue();
            if (source.proof != Proof.CERTIFICATE) {
                assertThat(
                                fails(() -> {
                                    try (ZabraClient late = connect(source, () -> early)) {
                                        return isAdministrator(late);
                                    }
                                }))
                        .as("a later login gets no right")
                        .isTrue();
            }
        }
    }

    private static boolean fails(Callable<Boolean> attempt) throws Exception {
        try {
            return !attempt.call();
        } catch (IOException | ClientException e) {
            return true;
        }
    }

    private static boolean isAdministrator(ZabraClient client) throws Exception {
        return client.state() == SessionState.CONNECTED
                && ReloadSite.outcome(() -> client.get("/zookeeper/zabra/limits").await())
                        == ErrorCode.OK;
    }

    /** A socket that is connected already when a client gets it. */
    private Socket earlyConnection() throws IOException {
        return new Socket("127.0.0.1", site.servers.clientPort(1)) {
            @Override
            public void connect(SocketAddress address, int timeout) throws IOException {
                if (!isConnected()) {
                    super.connect(address, timeout);
                }
            }
        };
    }

    private Sockets sockets(Source source) throws IOException {
        return ClientSettings.read(
                        source.proof == Proof.CERTIFICATE ? home.resolve("other/bob") : null, null)
                .sockets();
    }

    private ZabraClient connect(Source source, Sockets sockets) throws Exception {
        var builder = ZabraClient.to(site.servers.address(1)).sockets(sockets);
        ZabraClient client =
                (source.proof == Proof.SASL
                                ? builder.login(site.login(source.user, "secret"))
                                : builder)
                        .connect();
        if (source.proof == Proof.DIGEST) {
            client.addAuth("digest", "bob:secret".getBytes(UTF_8)).await();
        }
        client.sync("/").await();
        return client;
    }

    private ConsoleCaller console(Source source) throws IOException {
        boolean certified = source.proof == Proof.CERTIFICATE;
        ConsoleCaller console =
                new ConsoleCaller(
                        site.servers.consolePort(1), certified ? "https" : "http", sockets(source));
        if (!certified) {
            console.logIn(source.proof == Proof.SASL ? "sasl" : "digest", source.user, "secret");
        }
        return console;
    }
}
