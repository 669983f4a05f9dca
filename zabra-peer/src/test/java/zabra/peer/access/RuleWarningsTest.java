package zabra.peer.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.tree.acl.DigestAuthProvider;

final class RuleWarningsTest {

    private static List<String> warnings(String rules) throws Exception {
        return RuleWarnings.of(rules, Optional.of(Set.of("/pay", "/a,b")::contains));
    }

    private static List<String> ofClient(String client) throws Exception {
        return warnings("[a]\nclient " + client + "\nsubtree /pay all");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /pay,/shop | not as a list
                    /pay*      | no wildcards
                    /${APP}    | variables
                    /Pay       | does not exist
                    /pay#money | including its quote, #
                    """)
    void aMistypedProtectLineAndTheGrantThatItMissesAreNamed(String path, String why)
            throws Exception {
        List<String> found = warnings("protect " + path + "\n[a]\nclient sasl:a\nsubtree /pay all");
        assertThat(found).hasSize(2);
        assertThat(found.getFirst()).startsWith("line 1: ").contains(why);
        assertThat(found.getLast()).startsWith("line 4: ").endsWith("Add: protect /pay");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    x509:/O=Example/CN=alice             | Write x509:CN=alice,O=Example
                    "x509:CN=alice, O=Example"           | Write x509:CN=alice,O=Example
                    x509:"CN=alice,O=Example"            | Write x509:CN=alice,O=Example
                    x509:“CN=alice,O=Example”            | Write x509:CN=alice,O=Example
                    "x509:subject=O = Example, CN = a b" | subject, "x509:CN=a b,O=Example"
                    x509:alice                           | no subject
                    x509:CN=a,x509:CN=b                  | not as a list
                    sasl:alice,bob                       | not as a list
                    "sasl: alice"                        | Write sasl:alice
                    san:URI:spiffe://org/pay             | Write san:spiffe://org/pay
                    san:spiffe://example.org/ns/pay/*    | no wildcard
                    digest:bob:SecretSecretSecret123456  | form of a hash
                    ip:10.0.0.7/8                        | whole network
                    ip:0.0.0.0                           | add /0
                    """)
    void aMistypedClientIsNamed(String client, String why) throws Exception {
        assertThat(ofClient(client))
                .singleElement()
                .asString()
                .startsWith("line 2: ")
                .contains(why)
                .doesNotContain("Secret");
    }

    @Test
    void rightLinesGetNoWarning() throws Exception {
        for (String client :
                List.of(
                        "\"x509:CN=a b,O=Example\\, Inc.\"",
                        "x509:1.2.840.113549.1.9.1=#1603614062,CN=a",
                        "sasl:hbase/host@EXAMPLE.ORG",
                        "san:spiffe://org/pay",
                        "ip:10.0.0.0/8",
                        "ip:10.0.0.7/32",
                        "ip:::/0",
                        "ip:fe80::1%eth0",
                        "world:anyone",
                        "digest:" + DigestAuthProvider.digest("SHA1", "a:b"),
                        "digest:" + DigestAuthProvider.digest("SHA-256", "a:b"))) {
            assertThat(ofClient(client)).as(client).isEmpty();
        }
        assertThat(warnings("protect /a,b\n[a]\nclient sasl:a\nsubtree / read")).isEmpty();
        assertThat(RuleWarnings.of("protect /unseen", Optional.empty())).isEmpty();
    }
}
