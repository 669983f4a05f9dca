package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Idle;
import zabra.server.config.ConfigKey.Refused;

/** Every key of the reference is known here, and what becomes of it is said. */
class KnownKeysTest {
    @TempDir Path directory;

    private ReadConfig reading(String... lines) {
        return new ReadConfig(directory).lines(lines);
    }

    static List<String> keysOfTheReference() throws IOException {
        try (InputStream in = KnownKeysTest.class.getResourceAsStream("reference-keys.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("keysOfTheReference")
    void isKnown(String key) {
        assertThat(
                        KeyCatalog.named(key) != null
                                || new IndexedKeys(new Settings())
                                        .take(new RawSetting(key, "x", "test")))
                .isTrue();
    }

    @Test
    void whatHasNoEffectSaysSoUnlessItAsksForWhatIsTheCase() {
        for (ConfigKey known : KeyCatalog.keys()) {
            String key = known.names().key();
            switch (known) {
                case Applied<?> _ -> {}
                case Idle _ when key.endsWith(".supplier.class") ->
                        assertThat(reading(key + "=7").problems()).hasSize(1);
                case Idle idle -> {
                    assertThat(reading(key + "=7").warnings())
                            .containsExactly(
                                    IgnoredKeys.danger(idle)
                                            .before(
                                                    "zoo.cfg:3: "
                                                            + key
                                                            + " has no effect: "
                                                            + idle.why()));
                    for (String quiet : idle.quiet()) {
                        assertThat(reading(key + "=" + quiet).warnings()).isEmpty();
                    }
                }
                case Refused refused -> {
                    String value = refused.asks().test("7") ? "7" : "true";
                    assertThat(reading(key + "=" + value).problems())
                            .first()
                            .isEqualTo("zoo.cfg:3: " + key + "=" + value + ": " + refused.why());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clientPort=70000|out of range; expected a whole number from 0 to 65535",
                "tickTime=0|out of range; expected a whole number from 1 to 107374182 (ms)",
                "tickTime=|not a valid number; expected a whole number",
                "DigestAuthenticationProvider.digestAlg=X|unknown to this Java; expected a message",
                "electionAlg=1|Invalid electionAlg value. Only 3 is supported.",
                "peerType=boss|not one of the choices; expected participant or observer",
                "initLimit=-1|out of range; expected a whole number from 0 to 1000000 (ticks)",
                "connection_throttle_drop_increase=2|out of range; expected a decimal from 0 to 1",
                "standaloneEnabled=yes|not one of the choices; expected true or false",
                "quorum.auth.enableSasl=yes|not one of the choices; expected true or false",
                "secureClientPort=2281|TLS needs a certificate; set ssl.keyStore.location to a"
                        + " file",
                "secureClientPortAddress=::1|secureClientPortAddress is set but secureClientPort",
                "standaloneEnabled=false|standaloneEnabled = false then number of participants",
                "dynamicConfigFile=/no/such|/no/such is missing; correct the path, or put the",
                "enforce.auth.enabled=true|enforce.auth.schemes is not set; add a line such as",
                "serverCnxnFactory=com.Foo|unknown class; expected org.apache.zookeeper.server",
                "metricsProvider.className=com.Foo|metrics provider class was not found; expected"
            })
    void aWrongValueIsRefusedWithWhatIsAllowed(String line, String complaint) {
        assertThat(reading(line).problems())
                .anySatisfy(problem ->
                        assertThat(problem)
                                .startsWith("zoo.cfg:3: " + line + ": ")
                                .contains(complaint));
    }

    @Test
    void enforcedSchemesMustBeHere() {
        assertThat(
                        reading("enforce.auth.enabled=true", "enforce.auth.schemes=digest,sasl")
                                .problems())
                .containsExactly(
                        "zoo.cfg:4: enforce.auth.schemes=digest,sasl: scheme sasl is not available;"
                                + " this server has digest, ip; for sasl, add authProvider.1="
                                + "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        assertThat(
                        reading(
                                        "enforce.auth.enabled=true",
                                        "enforce.auth.schemes=ensemble",
                                        "authProvider.1=org.apache.zookeeper.server.auth"
                                                + ".EnsembleAuthenticationProvider")
                                .config()
                                .auth()
                                .ensembleEnabled())
                .isTrue();
    }

    @Test
    void skippingAclsIsWarnedOf() {
        assertThat(reading("skipACL=yes").warnings())
                .containsExactly(
                        "zoo.cfg:3: skipACL=yes: every client may read and change everything");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
                "serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory",
                "metricsProvider.className=org.apache.zookeeper.metrics.impl.DefaultMetricsProvider",
                "authProvider.1=org.apache.zookeeper.server.auth.DigestAuthenticationProvider",
                "admin.enableServer=false"
            })
    void whatIsTheCaseAnywayIsTakenInSilence(String line) {
        assertThat(reading(line).warnings()).isEmpty();
    }

    @Test
    void anUnknownProviderIsRefusedWithTheKnownOnes() {
        String auth = "org.apache.zookeeper.server.auth.";
        assertThat(
                        reading(
                                        "authProvider.1=" + auth + "SASLAuthenticationProvider",
                                        "authProvider.2=com.example.Mine")
                                .problems())
                .containsExactly(
                        "zoo.cfg:4: authProvider.2=com.example.Mine: Zabra cannot load this class,"
                            + " and would admit logins that the class refuses. Protect the znodes"
                            + " with the supported classes, then remove this setting. They are"
                            + " DigestAuthenticationProvider, EnsembleAuthenticationProvider,"
                            + " IPAuthenticationProvider, KeyAuthenticationProvider,"
                            + " SASLAuthenticationProvider, X509AuthenticationProvider");
    }

    @Test
    void namesThatAreFarFromEveryKeyGetNoGuess() {
        assertThat(reading("entirelyDifferent=5").warnings())
                .first()
                .isEqualTo(
                        "zoo.cfg:3: unknown key entirelyDifferent. It has no effect: correct or"
                                + " remove it");
    }
}
