package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that ZooKeeper starts with: what was in force there is in force here. */
class ZooCfgTest {
    @TempDir Path directory;

    private ReadConfig reading(String... lines) {
        return new ReadConfig(directory).lines(lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"YES", "Yes", "true", "TRUE", "1", "on", "", "yes #for now"})
    void onlyTheWordYesSkipsAcls(String value) {
        ReadConfig reading = reading("skipACL=" + value);
        assertThat(reading.config().auth().skipAcl()).isFalse();
        assertThat(reading.warnings())
                .contains(
                        "zoo.cfg:3: skipACL="
                                + value
                                + ": ACLs stay in force, as in ZooKeeper; expected yes or no, in"
                                + " small letters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NO", "No", "False", "false", "0", "off", ""})
    void onlyTheWordNoSkipsSyncs(String value) {
        ReadConfig reading = reading("forceSync=" + value);
        assertThat(reading.config().storage().log().forceSync()).isTrue();
        assertThat(reading.warnings())
                .containsExactly(
                        "zoo.cfg:3: forceSync="
                                + value
                                + ": syncs stay on, as in ZooKeeper; expected yes or no, in small"
                                + " letters");
    }

    @Test
    void skippedSyncsAreWarnedOf() {
        ReadConfig reading = reading("forceSync=no");
        assertThat(reading.config().storage().log().forceSync()).isFalse();
        assertThat(reading.warnings())
                .containsExactly("zoo.cfg:3: forceSync=no: a power cut loses acknowledged writes");
    }

    /** ZooKeeper takes them for false, whatever the default is. */
    @Test
    void switchesAreOnlyOnWhereTheyAreTrue() {
        ReadConfig reading =
                reading(
                        "enforceQuota=yes",
                        "DigestAuthenticationProvider.enabled=on",
                        "enforce.auth.enabled=0",
                        "snapshot.trust.empty=yes",
                        "db.autocreate=yes",
                        "extendedTypesEnabled=TRUE");
        ServerConfig config = reading.config();
        assertThat(config.tree().prepare().enforceQuota()).isFalse();
        assertThat(config.auth().digestEnabled()).isFalse();
        assertThat(config.auth().enforceEnabled()).isFalse();
        assertThat(config.storage().recovery().trustEmpty()).isFalse();
        assertThat(config.storage().recovery().autocreate()).isFalse();
        assertThat(config.tree().tree().extendedTypes()).isTrue();
        assertThat(reading.warnings())
                .hasSize(5)
                .allMatch(warning -> warning.contains(": it is treated as false, as in ZooKeeper"));
    }

    @Test
    void prefixedNamesThatLowerAProtectionOrNeverAppliedHaveNoEffect() {
        ReadConfig reading =
                reading(
                        "zookeeper.skipACL=yes",
                        "zookeeper.forceSync=no",
                        "zookeeper.superUser=me",
                        "zookeeper.sasl.client=true",
                        "zookeeper.sslQuorum=true",
                        "zookeeper.some.client=x");
        assertThat(reading.withoutOrigin()).isEqualTo(reading().withoutOrigin());
        assertThat(reading.warnings())
                .hasSize(6)
                .contains(
                        "zoo.cfg:3: zookeeper.skipACL has no effect: ZooKeeper ignores this name in"
                                + " a file; to apply it, write skipACL",
                        "zoo.cfg:8: zookeeper.some.client has no effect: ZooKeeper ignores this"
                                + " name in a file");
    }

    @Test
    void aPrefixedNameMayRestoreAProtection() {
        ReadConfig reading = reading("zookeeper.skipACL=no").property("zookeeper.skipACL", "yes");
        assertThat(reading.config().auth().skipAcl()).isFalse();
    }

    @Test
    void whatIsOnlyAPropertyThereCountsInAFileWhereThePropertyIsNotGiven() {
        ReadConfig reading = reading("jute.maxbuffer=2000000");
        assertThat(reading.config().requests().frameBytesMax()).isEqualTo(2_000_000);
        assertThat(reading.warnings())
                .containsExactly(
                        "zoo.cfg:3: jute.maxbuffer takes effect here; ZooKeeper reads it only from"
                                + " its command line, as -Djute.maxbuffer");
        reading.property("jute.maxbuffer", "4000000");
        assertThat(reading.config().requests().frameBytesMax()).isEqualTo(4_000_000);
        assertThat(reading.warnings())
                .containsExactly(
                        "zoo.cfg:3: jute.maxbuffer has no effect, because of"
                                + " -Djute.maxbuffer=4000000, as in ZooKeeper");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "adminPort=1",
                "autopurge.purgeInteval=12",
                "traceFile=/x",
                "requestTraceFile=/x",
                "serverCnxnSocket=org.apache.zookeeper.server.NIOServerCnxnFactory",
                "ipReachableTimeout=5",
                "quorum.auth.learner.loginContext=L",
                "sasl.client.username=u",
                "watchManaggerName=W"
            })
    void keysOfOldManualsAndImagesAreTakenWithoutEffect(String line) {
        ReadConfig reading = reading(line);
        assertThat(reading.withoutOrigin()).isEqualTo(reading().withoutOrigin());
        assertThat(reading.warnings()).singleElement().asString().contains(" has no effect: ");
    }

    @Test
    void aMisspelledPurgeIsToldOf() {
        assertThat(reading("autopurge.purgeInteval=12").warnings())
                .containsExactly(
                        "zoo.cfg:3: autopurge.purgeInteval has no effect: ZooKeeper ignores it,"
                                + " too, and no regular purge runs; for that, write"
                                + " autopurge.purgeInterval");
    }

    @Test
    void whatNobodyKnowsIsRefusedOrWarnedOf() {
        ReadConfig reading = reading("ticktime=4000", "vendor.mode=x", "// members", "[zookeeper]");
        assertThat(reading.warnings()).hasSize(4);
        assertThat(reading("config.strict=true", "vendor.mode=x").problems()).hasSize(2);
        assertThat(reading.strict().problems())
                .hasSize(5)
                .contains(
                        "zoo.cfg:3: unknown key ticktime; did you mean tickTime? It has no effect:"
                                + " correct or remove it",
                        "To start anyway, with a warning for each such line, set"
                                + " ZABRA_SET_CONFIG_STRICT=false");
        reading.env("ZABRA_SET_CONFIG_STRICT", "false");
        assertThat(reading.withoutOrigin()).isEqualTo(reading().withoutOrigin());
        assertThat(reading.warnings()).hasSize(4).allMatch(line -> line.contains("unknown key"));
        assertThat(reading("config.strict=false", "ticktime=4000").warnings()).hasSize(1);
    }

    @Test
    void aLineThatLooksLikeARemarkIsToldOf() {
        for (String line : new String[] {"The length of a tick", "i# ticks", "-----", "; x"}) {
            assertThat(reading(line).warnings())
                    .first()
                    .asString()
                    .startsWith("zoo.cfg:3: unknown key ")
                    .endsWith("; a comment begins with #");
        }
        assertThat(reading("tickTime 4000").config().sessions().tickMillis()).isEqualTo(4000);
        assertThat(reading("tickTime 4000").warnings()).isEmpty();
    }

    @Test
    void anAuditLogIsKeptWhereTheKeyIsTrue() {
        assertThat(reading("audit.enable=true").config().monitor().audits()).isTrue();
        assertThat(reading("audit.enable=yes").config().monitor().audits()).isFalse();
    }

    @Test
    void aLaxStartOpensNoDoorThatWasToBeLocked() {
        assertThat(reading("config.strict=false", "electionAlg=1").problems()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "maxClientCnxns=-1, 'connections are not limited, as in ZooKeeper'",
        "autopurge.purgeInterval=-1, 'nothing is purged, as in ZooKeeper'",
        "globalOutstandingLimit=0, the default is used",
        "preAllocSize=64M, the default is used",
        "snapshot.compression.method=zip, the default is used"
    })
    void numbersForOffAndMalformedPropertiesStopNoStart(String line, String effect) {
        assertThat(reading(line).warnings())
                .singleElement()
                .asString()
                .startsWith("zoo.cfg:3: " + line + ": ")
                .contains(effect + "; expected ");
    }

    @Test
    void aNegativeLimitOfConnectionsIsNone() {
        assertThat(reading("maxClientCnxns=-1").config().connections().perClientMax()).isZero();
        assertThat(reading("autopurge.purgeInterval=-1").config().purge().intervalHours()).isZero();
    }

    @Test
    void anEmptyAddressIsThatOfThisMachine() {
        ReadConfig reading = reading("clientPortAddress=");
        assertThat(reading.config().clientPort().host()).isEqualTo("127.0.0.1");
        assertThat(reading.warnings())
                .singleElement()
                .asString()
                .contains("only this machine can connect, as in ZooKeeper");
    }

    @Test
    void anObserverWithoutMembersStandsAlone() {
        ReadConfig reading = reading("peerType=observer");
        assertThat(reading.config().ensemble()).isEmpty();
        assertThat(reading.warnings())
                .containsExactly(
                        "zoo.cfg:3: peerType=observer: no effect, because there are no lines"
                                + " server.N: the server stands alone, as in ZooKeeper");
    }

    @Test
    void keysOfTheFileAloneAreNoProperties() {
        ReadConfig reading =
                reading()
                        .property("zookeeper.server.principal", "zookeeper/a")
                        .property("zookeeper.dynamicConfigFile", "/no/such")
                        .property("zookeeper.dataDir", "/other");

        assertThat(reading.withoutOrigin()).isEqualTo(reading().withoutOrigin());
        assertThat(reading.warnings())
                .hasSize(3)
                .contains(
                        "-Dzookeeper.dataDir has no effect: ZooKeeper reads it only from the"
                                + " file");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sslquorum",
                "ssl.quorum",
                "ssl.truststore.location",
                "secureClientPrt",
                "enforce.auth.enable",
                "quorum.auth.enableSASL",
                "authprovider.1",
                "sessionRequireClientSaslAuth",
                "requireClientSASLAuth",
                "auth.enableSasl",
                "tls.certficate"
            })
    void aMisspeltProtectionStopsTheStart(String key) {
        assertThat(reading(key + "=true").problems().getFirst())
                .contains("misspelt security setting");
    }

    @Test
    void withoutStrictnessOnlyAMisspeltSwitchThatLetsClientsInStopsTheStart() {
        String tolerant = "config.strict=false";
        assertThat(reading("sslquorum=true", tolerant).problems()).hasSize(1);
        assertThat(reading("sslquorum=false", tolerant).warnings()).hasSize(1);
        assertThat(reading("tls.certficate=c.pem", tolerant).warnings()).hasSize(1);
    }

    @Test
    void aKeyOfANewerVersionIsAWarning() {
        assertThat(
                        reading("ssl.quorum.backup.keyStore.type=PEM", "member.future=1")
                                .env("ZABRA_SET_FUTURE", "1")
                                .warnings())
                .hasSize(3);
        assertThat(reading().env("ZABRA_SET_SSL_QUORUM", "true").problems()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2, PT2H",
        "500ms, PT0.5S",
        "10s, PT10S",
        "30m, PT30M",
        "3H, PT3H",
        "1D, PT24H",
        "0x1d, PT29H"
    })
    void thePurgeIntervalHasUnits(String text, Duration interval) {
        assertThat(reading("autopurge.purgeInterval=" + text).config().purge().interval())
                .isEqualTo(interval);
    }

    @Test
    void anEmptyDynamicFileIsNamed() throws IOException {
        Path file = Files.createFile(directory.resolve("members"));
        assertThat(reading("dynamicConfigFile=" + file).warnings())
                .singleElement()
                .asString()
                .contains("members: this file has no server lines");
    }

    @Test
    void unreadableRulesForNamesStopTheStart() {
        assertThat(
                        reading("security.auth_to_local=RULE:[1")
                                .property("java.security.auth.login.config", "jaas.conf")
                                .problems()
                                .getFirst())
                .contains("is not a rule");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sslQuorum=ture",
                "sslQuorum=true # since May",
                "enforce.auth.enabled=1",
                "sessionRequireClientSASLAuth=yes",
                "ssl.hostnameVerification=",
                "ssl.clientHostnameVerification=on",
                "ssl.crl=yes",
                "ssl.ocsp=yes",
                "admin.forceHttps=yes",
                "admin.enableServer=no",
                "local.access=no",
                "authProvider.1=com.example.Strict",
                "ssl.context.supplier.class=com.example.Trust",
                "ssl.quorum.context.supplier.class=com.example.Trust"
            })
    void aProtectionThatCannotApplyStopsTheStart(String line) {
        assertThat(withTls(line).problems())
                .singleElement()
                .asString()
                .contains(line.split("=", 2)[0]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sslQuorum=no",
                "sslQuorum=",
                "ssl.hostnameVerification=off",
                "admin.enableServer=yes",
                "admin.snapshot.enabled=yes",
                "requireClientAuthScheme=sasl",
                "authProvider.1="
            })
    void aValueThatLetsInNobodyByMistakeIsAWarning(String line) {
        assertThat(withTls(line).warnings()).hasSize(1);
    }

    /** The drop-in images switch strictness off. */
    private ReadConfig withTls(String line) {
        return reading(
                "config.strict=false",
                "secureClientPort=2281",
                "ssl.keyStore.location=k.pem",
                "ssl.trustStore.location=t.pem",
                "ssl.quorum.keyStore.location=k.pem",
                line);
    }

    @Test
    void aMisspeltPropertyStopsTheStartIfItLetsClientsIn() {
        assertThat(reading().property("zookeeper.enforce.auth.enable", "true").problems())
                .singleElement()
                .asString()
                .contains("did you mean zookeeper.enforce.auth.enabled?");
        assertThat(reading().property("zookeeper.ssl.keystore.location", "k").loaded().risks())
                .containsValue(ConfigRisk.MISSPELT_PROTECTION);
    }
}
