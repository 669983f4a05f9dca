package zabra.network.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalNamesTest {
    private static String shortName(String rules, String principal) {
        return LocalNames.parse(rules).of(PrincipalName.parse(principal), "HOME.ORG");
    }

    @ParameterizedTest
    @CsvSource({
        "DEFAULT, bob, bob",
        "RULE:[2:$1@$0](hbase@EX)s/.*/hb/RULE:[1:$1]DEFAULT, hbase/h1@EX, hb",
        "RULE:[3:$1]DEFAULT, bob@HOME.ORG, bob",
        "DEFAULT, bob@HOME.ORG, bob",
        "DEFAULT, hbase/h1@HOME.ORG, hbase",
        "DEFAULT, bob@AWAY.ORG,",
        "'', bob@HOME.ORG, bob",
        "RULE:[1:$1], bob@AWAY.ORG, bob",
        "RULE:[1:$1], hbase/h1@AWAY.ORG,",
        "RULE:[2:$1], hbase/h1@AWAY.ORG, hbase",
        "RULE:[2:$1@$0](hb.*@AWAY\\.ORG)s/@.*//, hbase/h1@AWAY.ORG, hbase",
        "RULE:[2:$1@$0](hb.*@AWAY\\.ORG)s/@.*//, hbase/h1@OTHER.ORG,",
        "RULE:[2:$1@$0](hb.*@AWAY\\.ORG)s/.*/master/, hbase/h1@AWAY.ORG, master",
        "RULE:[1:$1]s/o/0/, bobo@AWAY.ORG, b0bo",
        "RULE:[1:$1]s/o/0/g, bobo@AWAY.ORG, b0b0",
        "RULE:[1:$1]/L, BOB@AWAY.ORG, bob",
        "RULE:[1:$1@$0](.*@AWAY\\.ORG)s/@.*// DEFAULT, bob@HOME.ORG, bob",
        // What still has a realm is no short name: the next rule is asked.
        "RULE:[1:$1@$0] RULE:[1:$1], bob@AWAY.ORG, bob",
    })
    void theFirstRuleThatFitsDecides(String rules, String principal, String name) {
        assertThat(shortName(rules, principal)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RULES", "RULE:[x:$1]", "DEFAULT RULE:[1:$1", "RULE:[1:$1]s/a/b"})
    void whatIsNoRuleIsNamed(String rules) {
        assertThatThrownBy(() -> LocalNames.parse(rules))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not a rule");
    }

    @Test
    void aBrokenExpressionIsNamed() {
        assertThatThrownBy(() -> LocalNames.parse("RULE:[1:$1](a[)"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("RULE:[1:$1](a[)");
    }
}
