package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Id;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** What a state needs, against what a configuration has. */
class RequiredSettingsCheckTest {
    private final DataInventory inventory = new DataInventory();

    private void znode(String path, int dataLength, long owner) {
        ZnodeRecord record = new ZnodeRecord();
        record.pathBytes = path.getBytes(StandardCharsets.UTF_8);
        record.pathLength = record.pathBytes.length;
        record.dataLength = dataLength;
        record.ephemeralOwner = owner;
        inventory.znode(record);
    }

    private String evaluate(String... overrides) throws Exception {
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties()).read(null, List.of(overrides)).config();
        return evaluate(Optional.of(config));
    }

    private String evaluate(Optional<ServerConfig> config) {
        CheckReport report = new CheckReport();
        new RequiredSettingsCheck(inventory, report).check(config);
        return report.json();
    }

    @Test
    void schemesOfAclsMustBeThere() throws Exception {
        for (String scheme : List.of("world", "ip", "digest", "sasl", "corporate")) {
            inventory.acl(1, List.of(new Acl(Acl.ALL, new Id(scheme, "x"))));
        }
        assertThat(evaluate("dataDir=/d"))
                .contains("\"id\":\"data-acl-scheme\"")
                .contains("scheme corporate, which Zabra does not have")
                .contains("scheme sasl. A server without this scheme lets none of them in")
                .doesNotContain("scheme digest");
        assertThat(
                        evaluate(
                                "dataDir=/d",
                                "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"))
                .doesNotContain("scheme sasl");
        assertThat(evaluate(Optional.empty())).contains("\"severity\":\"know\"");
    }

    @Test
    void timesToLiveMustBeSwitchedOn() throws Exception {
        znode("/ttl", 0, EphemeralOwner.ofTtl(1000));
        assertThat(evaluate("dataDir=/d")).contains("\"id\":\"data-ttl\"");
        assertThat(evaluate("dataDir=/d", "extendedTypesEnabled=true")).contains("\"free\":true");
    }

    @Test
    void clientsMustBeAbleToWriteTheLargestZnodeAgain() throws Exception {
        znode("/a \"large\" one", 2_000_000, 0);
        assertThat(evaluate("dataDir=/d"))
                .contains("\"id\":\"data-large-znode\"")
                .contains("/a \\\"large\\\" one has 2000000 bytes");
        assertThat(evaluate("dataDir=/d", "jute.maxbuffer=4000000")).contains("\"free\":true");
    }
}
