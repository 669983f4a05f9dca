package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.network.sasl.QuorumSaslOptions;

/** Keys about servers that prove to one another who they are. */
final class QuorumSaslKeysTest {
    @TempDir Path directory;

    @BeforeEach
    void number() throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
    }

    private ReadConfig reading(String... lines) {
        return new ReadConfig(directory)
                .text(
                        """
                        dataDir=%s
                        initLimit=10
                        syncLimit=5
                        server.1=a:2888:3888;2181
                        server.2=b:2888:3888;2181
                        server.3=c:2888:3888;2181
                        %s
                        """
                                .formatted(directory, String.join("\n", lines)));
    }

    private static QuorumSaslOptions options(ReadConfig reading) {
        return reading.config().ensemble().orElseThrow().ports().sasl().orElseThrow();
    }

    @Test
    void nobodyIsAskedUnlessThatIsSaid() {
        assertThat(reading().config().ensemble().orElseThrow().ports().sasl()).isEmpty();
    }

    @Test
    void theyAreAppliedInThreeSteps() {
        ReadConfig first =
                reading("quorum.auth.enableSasl=true")
                        .property("java.security.auth.login.config", "/jaas");
        assertThat(options(first))
                .isEqualTo(
                        new QuorumSaslOptions(
                                Path.of("/jaas"),
                                "QuorumServer",
                                "QuorumLearner",
                                "zkquorum/localhost",
                                false,
                                false,
                                false,
                                true));
        ReadConfig last =
                reading(
                                "quorum.auth.enableSasl=true",
                                "quorum.auth.learnerRequireSasl=true",
                                "quorum.auth.serverRequireSasl=true",
                                "quorum.auth.server.saslLoginContext=S",
                                "quorum.auth.learner.saslLoginContext=L",
                                "quorum.auth.kerberos.servicePrincipal=zk/_HOST",
                                "kerberos.canonicalizeHostNames=true",
                                "fips-mode=true")
                        .property("java.security.auth.login.config", "/jaas");
        assertThat(options(last))
                .isEqualTo(
                        new QuorumSaslOptions(
                                Path.of("/jaas"), "S", "L", "zk/_HOST", true, true, true, false));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "quorum.auth.learnerRequireSasl|quorum.auth.enableSasl is disabled, so cannot",
                "quorum.auth.serverRequireSasl|quorum.auth.enableSasl is disabled, so cannot",
                "quorum.auth.enableSasl|no JAAS file is configured; start with -Djava.security"
            })
    void aStepThatIsLeftOutIsNamed(String key, String complaint) {
        assertThat(reading(key + "=true").problems())
                .singleElement()
                .asString()
                .startsWith("zoo.cfg:7: " + key + "=true: " + complaint);
    }

    @Test
    void whoDemandsAProofGivesOne() {
        assertThat(
                        reading("quorum.auth.enableSasl=true", "quorum.auth.serverRequireSasl=true")
                                .property("java.security.auth.login.config", "/jaas")
                                .problems())
                .singleElement()
                .asString()
                .contains("quorum.auth.learnerRequireSasl is disabled");
    }
}
