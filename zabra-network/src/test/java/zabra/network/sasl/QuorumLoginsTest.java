package zabra.network.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers that prove by a password who they are. */
final class QuorumLoginsTest {
    private static final String MODULE =
            "org.apache.zookeeper.server.auth.DigestLoginModule required ";
    private static final String SERVER = "QuorumServer { " + MODULE + "user_zk=\"s3cret\"; };";

    @TempDir Path directory;

    private QuorumLogins start(String jaas, boolean passwordsAllowed) throws IOException {
        Path file = Files.writeString(directory.resolve("jaas.conf"), jaas);
        return QuorumLogins.start(
                new QuorumSaslOptions(
                        file,
                        "QuorumServer",
                        "QuorumLearner",
                        "zkquorum/localhost",
                        false,
                        true,
                        true,
                        passwordsAllowed),
                Set::of);
    }

    private static String learner(String user, String password) {
        return "QuorumLearner { "
                + MODULE
                + "username=\""
                + user
                + "\" password=\""
                + password
                + "\"; };";
    }

    /** Both sides of an exchange; the first answer is empty, as ZooKeeper's is. */
    private static void meet(QuorumExchange proving, QuorumExchange asking) throws SaslException {
        byte[] token = proving.answer(new byte[0]);
        assertThat(token).isEmpty();
        while (!asking.isComplete()) {
            token = proving.answer(asking.answer(token));
        }
        assertThat(proving.isComplete()).isTrue();
    }

    @Test
    void aPasswordProvesWhoItIs() throws IOException {
        QuorumLogins logins = start(SERVER + learner("zk", "s3cret"), true);
        meet(logins.connect("b"), logins.accept());
    }

    @Test
    void aWrongOneProvesNothing() throws IOException {
        for (String[] wrong : new String[][] {{"zk", "gu3ss"}, {"eve", "s3cret"}}) {
            QuorumLogins logins = start(SERVER + learner(wrong[0], wrong[1]), true);
            QuorumExchange proving = logins.connect("b");
            QuorumExchange asking = logins.accept();
            assertThatThrownBy(() -> meet(proving, asking))
                    .isInstanceOf(SaslException.class)
                    .hasMessageContaining("JAAS file")
                    .hasMessageNotContainingAny("s3cret", "gu3ss");
        }
    }

    @Test
    void aFileThatIsOfNoUseIsRefusedWithWhatIsMissing() {
        assertThatThrownBy(() -> start(learner("zk", "s3cret"), true))
                .hasMessageContaining("has no section QuorumServer");
        assertThatThrownBy(() -> start(SERVER, true))
                .hasMessageContaining("has no section QuorumLearner");
        assertThatThrownBy(() -> start(SERVER + "QuorumLearner { " + MODULE + "; };", true))
                .hasMessageContaining("does not say who this server is");
    }

    @Test
    void fipsModeForbidsPasswords() {
        assertThatThrownBy(() -> start(SERVER + learner("zk", "s3cret"), false))
                .hasMessageStartingWith("fips-mode=true forbids passwords between servers")
                .hasMessageNotContaining("s3cret");
    }
}
