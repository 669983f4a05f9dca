package zabra.admin.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.peer.tenant.LimitRule;
import zabra.peer.tenant.LimitText;

final class LimitReviewTest {

    private static Optional<String> warning(LimitRule rule) {
        return LimitReview.warning(rule, Set.of("/web", "/web ", "/a,b")::contains);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    identity | 'digest: ann'                         | identity=digest:ann
                    identity | 'digest:bob '                         | identity=digest:bob
                    identity | digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0= | identity=digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=
                    identity | x509:CN=a b,O=Example                 | identity=x509:CN=a%20b,O=Example
                    identity | ip:10.0.0.7                           | identity=ip:10.0.0.7
                    identity | ip:127.0.0.0/8                        | address=127.0.0.0/8
                    identity | ip:::1                                | address=::1
                    address  | 'ip: 10.0.0.7'                        | address=10.0.0.7
                    path     | '/web '                               | path=/web
                    path     | /web/                                 | path=/web
                    path     | '/web /'                              | path=/web%20
                    path     | /a,b                                  | path=/a,b
                    """)
    void aUsualSpellingIsStoredAsServersMatchIt(String field, String typed, String stored) {
        LimitRule rule = LimitReview.read("few", Map.of(field, typed, "watches", "1"));
        assertThat(LimitText.line(rule)).isEqualTo("few " + stored + " watches=1 mode=enforce");
        assertThat(warning(rule)).isEmpty();
    }

    /** Release 0.9.0 has stored each of these as it was typed. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    identity=digest:%20ann           | Write digest:ann
                    identity=digest:bob%20           | Write digest:bob
                    identity=ip:127.0.0.0/8          | Set the limit again
                    identity=ip:zk1                  | is no address
                    identity=digest:*                | no wildcard
                    identity=digest:ann:her-password | change the password
                    identity=sasl:ann,bob            | not as a list
                    identity=x509:/O=Example/CN=ann  | Write x509:CN=ann,O=Example
                    identity=sasl:bob:cdrwa          | Write sasl:bob
                    identity=sals:bob                | the scheme of sals:bob
                    identity=world:anyone            | The path /
                    address=10.0.0.7/8               | whole network
                    path=/shop,/stock                | not as a list
                    path=/shop/*                     | no wildcard
                    path=/Web                        | does not exist
                    """)
    void aStoredLimitThatMayMatchNobodyOpensWithAWarning(String field, String why) {
        LimitRule rule = LimitText.parse("few " + field + " watches=1", _ -> {}).getFirst();
        assertThat(warning(rule).orElseThrow())
                .startsWith("check the limit few: ")
                .contains(why)
                .doesNotContain("her-password");
    }

    @Test
    void aPasswordAndTwoAddressesAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        LimitReview.read(
                                "few",
                                Map.of("identity", "digest:ann:her-password", "watches", "1")))
                .withMessageEndingWith("Write digest:ann");
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        LimitReview.read(
                                "few",
                                Map.of(
                                        "identity",
                                        "ip:10.0.0.0/8",
                                        "address",
                                        "10.0.0.7",
                                        "watches",
                                        "1")))
                .withMessageContaining("either an address");
    }
}
