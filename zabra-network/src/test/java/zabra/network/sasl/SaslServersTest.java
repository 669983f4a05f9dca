package zabra.network.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.port.SaslExchange;
import zabra.protocol.Id;

/** Users with passwords, as the JDK's own SASL client logs them in. */
class SaslServersTest {
    private static final String ZOOKEEPER_MODULE =
            "org.apache.zookeeper.server.auth.DigestLoginModule";

    @TempDir Path directory;

    private SaslServers start(String section) throws IOException {
        return start(section, "root");
    }

    private SaslServers start(String section, String superPassword) throws IOException {
        Path file = directory.resolve("jaas.conf");
        Files.writeString(file, section);
        return SaslServers.start(
                new SaslOptions(
                        file,
                        "Server",
                        false,
                        Set.of("ann"),
                        superPassword,
                        false,
                        false,
                        LocalNames.DEFAULT));
    }

    private static String users(String module) {
        return "Server { " + module + " required user_bob=\"b0b\" user_ann=\"4nn\"; };";
    }

    private static SaslExchange.Answer logIn(SaslServers servers, String user, String password)
            throws SaslException {
        return logIn(servers, user, password, null);
    }

    private static SaslExchange.Answer logIn(
            SaslServers servers, String user, String password, String authorizationId)
            throws SaslException {
        SaslClient client =
                Sasl.createSaslClient(
                        new String[] {"DIGEST-MD5"},
                        authorizationId,
                        "zookeeper",
                        "zk-sasl-md5",
                        null,
                        callbacks -> answer(callbacks, user, password));
        SaslExchange exchange = servers.begin("/127.0.0.1:1");
        SaslExchange.Answer answer = exchange.take(new byte[0]);
        while (answer instanceof SaslExchange.Challenge(byte[] challenge)) {
            answer = exchange.take(client.evaluateChallenge(challenge));
        }
        if (answer instanceof SaslExchange.Accepted(byte[] last, List<Id> _)) {
            // The server has proved that it knows the password, too.
            client.evaluateChallenge(last);
            assertThat(client.isComplete()).isTrue();
        }
        return answer;
    }

    private static void answer(Callback[] callbacks, String user, String password) {
        for (Callback callback : callbacks) {
            switch (callback) {
                case NameCallback name -> name.setName(user);
                case PasswordCallback secret -> secret.setPassword(password.toCharArray());
                case RealmCallback realm -> realm.setText(realm.getDefaultText());
                default -> throw new AssertionError("asked for " + callback);
            }
        }
    }

    private static List<Id> identities(SaslExchange.Answer answer) {
        assertThat(answer).isInstanceOf(SaslExchange.Accepted.class);
        return ((SaslExchange.Accepted) answer).identities();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {ZOOKEEPER_MODULE, "org.apache.kafka.common.security.plain.PlainLoginModule"})
    void aUserLogsInWhateverTheModuleIsCalled(String module) throws IOException {
        SaslServers servers = start(users(module));
        assertThat(identities(logIn(servers, "bob", "b0b"))).containsExactly(new Id("sasl", "bob"));
    }

    @Test
    void aSuperUserPassesEveryCheck() throws IOException {
        SaslServers servers = start(users(ZOOKEEPER_MODULE));
        assertThat(identities(logIn(servers, "ann", "4nn")))
                .containsExactly(new Id("sasl", "ann"), new Id("super", ""));
        assertThat(identities(logIn(servers, "super", "root")))
                .containsExactly(new Id("sasl", "super"));
    }

    @ParameterizedTest
    @CsvSource({"bob, 0ld", "bob, ü€ x=y", "böb, für", "b€b, 'a,b:c'"})
    void aUserHasOneIdentityWithItsOldAndItsNewPassword(String user, String old)
            throws IOException {
        SaslServers servers =
                start(
                        "Server { a.B required \"user_%s\"=\"new\" \"old_password_%s\"=\"%s\"; };"
                                .formatted(user, user, old));
        for (String authorizationId : Arrays.asList(null, user)) {
            for (String password : List.of("new", old)) {
                assertThat(identities(logIn(servers, user, password, authorizationId)))
                        .containsExactly(new Id("sasl", user));
            }
        }
        assertThat(logIn(servers, user, "gu3ss")).isInstanceOf(SaslExchange.Refused.class);
    }

    @Test
    void anOldPasswordNeedsAUserAndAValue() throws IOException {
        Path users = Files.createDirectory(directory.resolve("users"));
        Files.writeString(users.resolve("ann"), "new");
        Files.writeString(users.resolve("old_password_ann"), "old");
        Files.writeString(users.resolve("old_password_gone"), "old");
        SaslServers servers =
                start(
                        "Server { a.B required user_bob=\"b0b\" old_password_bob=\"\""
                                + " usersDirectory=\""
                                + users
                                + "\"; };");
        assertThat(servers.accepts("ann", Optional.of("old"))).isTrue();
        assertThat(servers.accepts("old_password_ann", Optional.of("old"))).isFalse();
        assertThat(servers.accepts("gone", Optional.of("old"))).isFalse();
        assertThat(servers.accepts("bob", Optional.of(""))).isFalse();
        assertThat(servers.warnings()).singleElement().asString().contains("no user gone");
    }

    @Test
    void onlyTheEndOfAnOldPasswordLosesClients() throws IOException {
        SaslServers before = start("Server { a.B required user_bob=old; };");
        SaslServers both = start("Server { a.B required user_bob=new old_password_bob=old; };");
        SaslServers after = start("Server { a.B required user_bob=new; };");
        assertThat(before.losesUsersWith(Optional.of(both))).isFalse();
        assertThat(both.losesUsersWith(Optional.of(after))).isTrue();
        assertThat(SaslServers.changes(Optional.of(both), Optional.of(after)).replaced())
                .containsExactly("bob");
    }

    @Test
    void anyBytesAreAResponseThatNoPasswordHasMade() {
        Random random = new Random(1);
        String alphabet = "\"\\=, a\n\u00ff";
        for (int run = 0; run < 200; run++) {
            StringBuilder text = new StringBuilder("nonce=\"" + "\\a".repeat(random.nextInt(3000)));
            random.ints(random.nextInt(200), 0, alphabet.length())
                    .forEach(each -> text.append(alphabet.charAt(each)));
            byte[] token = text.toString().getBytes(StandardCharsets.ISO_8859_1);
            assertThat(new DigestResponse(token).isMadeWith("bob", "b0b")).isFalse();
        }
    }

    @Test
    void aWrongPasswordOrUserIsRefused() throws IOException {
        SaslServers servers = start(users(ZOOKEEPER_MODULE));
        for (String user : List.of("bob", "eve", "")) {
            assertThat(logIn(servers, user, "gu3ss"))
                    .isInstanceOfSatisfying(
                            SaslExchange.Refused.class,
                            refused -> {
                                assertThat(refused.why()).doesNotContain("gu3ss", "b0b");
                                assertThat(refused.tolerated()).isFalse();
                            });
        }
        SaslExchange exchange = servers.begin("/127.0.0.1:1");
        assertThat(exchange.take(new byte[0])).isInstanceOf(SaslExchange.Challenge.class);
        assertThat(exchange.take(new byte[] {1, 2, 3})).isInstanceOf(SaslExchange.Refused.class);
    }

    @Test
    void aStrangersNameMakesNoLineOfTheLog() throws IOException {
        SaslServers servers = start(users(ZOOKEEPER_MODULE));
        assertThat(logIn(servers, "eve\nroot logged in", "gu3ss"))
                .isInstanceOfSatisfying(
                        SaslExchange.Refused.class,
                        refused -> assertThat(refused.why()).contains("eve\\u000aroot"));
    }

    @Test
    void aFileWithoutTheSectionMeansNoSasl() throws IOException {
        assertThat(start("QuorumServer { " + ZOOKEEPER_MODULE + " required user_a=\"b\"; };"))
                .isNull();
    }

    @Test
    void aFileThatIsOfNoUseIsNamed() {

        assertThatThrownBy(() -> start("Server { "))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("jaas.conf");
        assertThatThrownBy(() ->
                        SaslServers.start(
                                new SaslOptions(
                                        directory.resolve("none"),
                                        "Server",
                                        false,
                                        Set.of(),
                                        "",
                                        false,
                                        false,
                                        LocalNames.DEFAULT)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot be read");
    }

    @Test
    void aUserCannotAskToActAsAnother() throws IOException {
        SaslServers servers = start(users(ZOOKEEPER_MODULE));
        assertThat(identities(logIn(servers, "bob", "b0b", "bob")))
                .containsExactly(new Id("sasl", "bob"));
        assertThat(logIn(servers, "bob", "b0b", "ann")).isInstanceOf(SaslExchange.Refused.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "required user_a \"s3cret\"",
                "required user_a=\"x\"y\"s3cret\"",
                "\"s3cret\"",
                "required user_a=\"${s3cret}\""
            })
    void aSyntaxErrorShowsNoPassword(String rest) {
        assertThatThrownBy(() -> start("Server { m " + rest + "; };"))
                .hasMessageContaining("jaas.conf")
                .hasMessageNotContainingAny("s3cret", "S3CRET")
                .hasNoCause();
    }

    @Test
    void aSyntaxErrorNamesItsLine() {
        assertThatThrownBy(() -> start("Server {\n m required user_a \"b\"; };"))
                .hasMessageContaining("Line 2: expected [=]");
    }
}
