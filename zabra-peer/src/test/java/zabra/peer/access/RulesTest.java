package zabra.peer.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.protocol.Id;

class RulesTest {
    private static boolean allows(String text, String client, String path, Need need) {
        Rules rules = RuleText.parse(text);
        String[] id = client.split(":", 2);
        return rules.allows(rules.blocksOf(List.of(new Id(id[0], id[1]))), path, need);
    }

    @ParameterizedTest
    @CsvSource({
        "ip:10.1.2.3, /app/x, READ, true",
        "ip:10.1.3.3, /app/x, READ, false",
        "ip:fd00:0:0:0:0:0:0:7%eth0, /app, READ_SUBTREE, true",
        "ip:a01:203::, /app, READ, false",
        "ip:10.1.2.3, /apple, READ, false",
        "ip:10.1.2.3, /app/x, WRITE, false",
        "ip:10.1.2.3, /, STAT, true",
        "ip:10.1.2.3, '', READ, false",
        "ip:10.1.2.3, app, READ, false",
        "ip:10.1.2.3, /, CREATE_EMPTY, false",
        "'x509:CN=A B,O=C', /a b, WRITE, true",
        "'x509:CN=A B,O=C', /a b/c, WRITE, false",
        "'x509:CN=A B,O=C', /a b, CREATE_SEQUENTIAL, false",
        "x509:, /a b, WRITE, false",
        "sasl:bob, /zookeeper/config, READ, false"
    })
    void aClientMayDoOnlyWhatItsBlocksAllow(
            String client, String path, Need need, boolean allowed) {
        String text =
                """
                [app]  # a comment
                client ip:10.1.2.0/24
                client ip:FD00::/64
                subtree /app read
                [other]
                client "x509:CN=A B,O=C"
                znode "/a b" all
                """;
        assertThat(allows(text, client, path, need)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "sasl:eve, /open/x, DELETE, true",
        "sasl:eve, /a, READ, true",
        "sasl:eve, /a, CREATE_SEQUENTIAL, true",
        "sasl:eve, /a/b, STAT, false",
        "sasl:eve, /a, DELETE_SUBTREE, false",
        "sasl:eve, /, READ_SUBTREE, false",
        "sasl:eve, /q, CREATE_SEQUENTIAL, false",
        "sasl:bob, /a, DELETE_SUBTREE, true",
        "sasl:bob, /, READ_SUBTREE, false"
    })
    void aRequestOutsideDoesNotReachIntoAProtectedSubtree(
            String client, String path, Need need, boolean allowed) {
        String text =
                "protect /a/b\nprotect /q/n-0000000001\n[b]\nclient sasl:bob\nsubtree /a/b all";
        assertThat(allows(text, client, path, need)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "# nothing|there are no rules",
                "client sasl:a|line 1: begin a block",
                "[a];client digest:bob|line 2: any password",
                "[a];client digest:bob:secret|Never write the password",
                "[a];client 10.0.0.1|an identity looks like",
                "[a];client x509:|an identity looks like",
                "[a];client ip:10.0.0.1/33|is no address",
                "[a];subtree /a/ read|is no path",
                "[a];subtree /a/* read|no wildcard",
                "[a];subtree /a rw|is no permission",
                "[a];subtree \"/a read|not closed",
                "[a];subtree /a read|has no client line",
                "[a];protect /|before the first block",
                "[a];[a]|exists already"
            })
    void aMistakeIsNamed(String lines, String message) {
        assertThatThrownBy(() -> RuleText.parse(lines.replace(';', '\n')))
                .hasMessageContaining(message);
    }

    @Test
    void anyTextSurvivesAsAWordAndInTheZnode() {
        String alphabet = "a \"\\u#|\n\r\t\0\u00a0\u2028\u0085é0[";
        for (int seed = 0; seed < 5_000; seed++) {
            Random random = new Random(seed);
            StringBuilder word = new StringBuilder();
            random.ints(random.nextInt(8), 0, alphabet.length())
                    .forEach(at -> word.append(alphabet.charAt(at)));
            String line = "client " + Words.quote(word.toString()) + " # note\n";
            assertThat(line.lines()).as("seed %d", seed).hasSize(1);
            assertThat(Words.split(line))
                    .as("seed %d", seed)
                    .containsExactly("client", word.toString());
            StoredAccess stored =
                    new StoredAccess(
                                    seed,
                                    Optional.of(line),
                                    Optional.empty(),
                                    Optional.of("\n" + line))
                            .trying(line + line, seed);
            assertThat(StoredAccess.parse(stored.text())).isEqualTo(stored);
        }
    }

    @Test
    void theStoredFormatStays() {
        assertThat(
                        StoredAccess.parse(
                                """
                                zabra-access 1
                                watch 7
                                confirmed
                                |protect /
                                trial 9
                                |protect /a
                                rehearse
                                |protect /b
                                """))
                .isEqualTo(
                        new StoredAccess(
                                        7,
                                        Optional.of("protect /\n"),
                                        Optional.empty(),
                                        Optional.of("protect /b\n"))
                                .trying("protect /a\n", 9));
    }
}
