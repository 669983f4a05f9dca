package zabra.server.selfcheck.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.findings.Finding;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.Claim;
import zabra.server.selfcheck.forecast.LineDifference.View;

/** Servers 1 and 2 compare their lines. Both must come to the same result. */
final class ContradictionsTest {

    /** The word 1=a is a line with the host a. Other words are lines as they stand. */
    private static String lines(String words) {
        List<String> lines = new ArrayList<>();
        for (String word : words.split(" +", -1)) {
            lines.add(word.replaceFirst("^(\\d+=[^:]+)", "server.$1:2888:3888"));
        }
        return String.join("\n", lines);
    }

    private static List<Finding> found(long sid, String own, boolean learns, List<Claim> claims) {
        return new Contradictions(
                        new View(sid, Membership.parse(lines(own))),
                        learns,
                        ContradictionsTest::lookUp)
                .in(claims);
    }

    private static List<InetAddress> lookUp(String host) {
        return host.startsWith("unknown")
                ? List.of()
                : List.of(InetAddress.ofLiteral("192.0.2." + (int) host.charAt(0)));
    }

    private static Claim vote(long sid, String words) {
        return new Claim.Members(sid, "192.0.2." + sid, lines(words));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1=a 2=b 3=c         | 1=a 2=b 3=c                    |         |
                    1=a 2=b 3=c         | 1=a 2=b 3=c 4=d:observer 5=e:observer | |
                    1=0.0.0.0 2=b 3=c   | 1=a 2=0.0.0.0 3=c              |         |
                    1=localhost 2=b 3=c | 1=a 2=localhost 3=c            |         |
                    1=x 2=b 3=c         | 1=a 2=y 3=c                    |         |
                    1=a 2=b 3=c         | 1=a.example 2=b.example 3=c.example |    |
                    1=a 2=b 3=b         | 1=a 2=b 3=b                    |         |
                    1=a 2=b 3=c         | 1=a 2=b 3=c 4=d                | ok      | one voter
                    1=a 2=b 3=c         | 1=a 2=b 3=c:observer           | ok      | one voter
                    1=a 2=b 3=c         | 1=a 2=b 3=z                    | ok      | server 3 is
                    1=a 2=b 3=c         | 1=a 2=b 3=c 4=d 5=e            | warning | 1,2,3,4,5
                    1=a 2=b 3=c         | 1=a 2=b 4=d                    | warning | two leaders
                    1=a 2=b 3=c 4=d 5=e | 1=a 2=b 3=c 4=d:observer 5=e:observer | warning | 1,2,3
                    1=a 2=b 3=c         | 1=a 2=y 3=z                    | warning | another ensemble
                    1=a 2=b 3=c         | 1=x 2=y 3=z                    | warning | another ensemble
                    1=a 2=b 3=c         | 1=a 2=unknown2 3=unknown3      | warning | same addresses
                    1=a 2=b 3=c         | 1=a 2=c 3=b                    | warning | with one number
                    1=a 2=b 3=c         | 1=b 2=a 3=c                    | warning | with one number
                    1=a 2=b 3=c         | 1=a 2=b 3=c group.1=1:2 group.2=3 | warning | groups
                    1=a 2=b 3=c         | 1=a 2=b 3=c 4=d group.1=1:2:3:4 weight.4=9 | warning | groups
                    """)
    void bothServersNameEachSlip(String first, String second, String severity, String text) {
        for (List<Finding> found :
                List.of(
                        found(1, first, false, List.of(vote(2, second))),
                        found(2, second, false, List.of(vote(1, first))))) {
            if (severity == null) {
                assertThat(found).isEmpty();
            } else {
                assertThat(found).hasSize(1);
                assertThat(found.getFirst().severity().word()).isEqualTo(severity);
                assertThat(found.getFirst().sentences()).contains(text, "(192.0.2.", "port 3888");
            }
        }
    }

    /** The word 1=81 is a line with the host localhost, and the ports 2081 and 3081. */
    private static String local(String words) {
        return words.replaceAll("(\\d)=(\\d\\d)", "server.$1=localhost:20$2:30$2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1=11 2=12 3=13      | 1=21 2=22 3=23           | 1=31 2=32 3=33      | 0
                    1=88 2=89 3=90      | 1=89 2=88 3=90           | 1=89 2=90 3=88      | 0
                    1=11 2=12 3=13      | 1=11 2=12 3=23           | 1=31 2=32 3=33      | 0
                    1=11 2=12 3=13      | 1=21 2=22 3=23 4=24 5=25 | 1=31 2=32 3=33      | 1
                    1=11 2=12 3=13 4=14 | 1=11 2=22 3=23 4=24      | 1=11 2=12 3=13 4=14 | 1
                    """)
    void behindTunnelsOnlyTheNumbersCount(String own, String second, String third, int warnings) {
        List<Claim> votes = List.of(vote(2, local(second)), vote(3, local(third)));
        assertThat(found(1, local(own), false, votes))
                .extracting(Finding::severity)
                .containsExactlyElementsOf(Collections.nCopies(warnings, Finding.Severity.WARNING));
    }

    @Test
    void aStrayLineOfAnEnsembleWithOtherPortsIsNoTunnel() {
        String first = "1=a 2=b 3=c";
        String second = "server.1=a:2889:3889 server.2=b:2889:3889 3=a";
        assertThat(found(1, first, false, List.of(vote(2, second))))
                .singleElement()
                .extracting(Finding::sentences)
                .asString()
                .contains("a:3888 is server 3 there, and server 1 here");
    }

    @Test
    void aVersionThatOneServerWillLearnIsNoContradiction() {
        String five = "1=a 2=b 3=c 4=d 5=e version=";
        String own = "1=a 2=b 3=c version=5";
        for (String version : List.of("0", "6")) {
            assertThat(found(1, own, true, List.of(vote(2, five + version)))).isEmpty();
            assertThat(found(1, own, false, List.of(vote(2, five + version)))).hasSize(1);
        }
        assertThat(found(1, own, true, List.of(vote(2, five + "5")))).hasSize(1);
    }

    @Test
    void serversWithTheSameLinesShareAFinding() {
        String six = "1=a 2=b 3=c 4=d 5=e 6=f";
        assertThat(found(1, "1=a 2=b 3=c", false, List.of(vote(4, six), vote(5, six))))
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .startsWith(
                        "The lines of server 4 (192.0.2.4, port 3888) and server 5 (192.0.2.5, port"
                                + " 3888) differ");
    }

    @Test
    void aSenderThatVotesInNeitherListContradictsNobody() {
        String own = "1=a 2=b 3=c 4=d:observer";
        Claim stranger = vote(99, "7=x 8=y 9=z");
        Claim staleObserver = vote(4, "1=a 5=e 6=f 4=d:observer");
        assertThat(found(1, own, false, List.of(stranger, staleObserver))).isEmpty();
    }

    @Test
    void theHostsInTheTextOfAStrangerAreNotLookedUp() {
        List<String> asked = new ArrayList<>();
        Contradictions contradictions =
                new Contradictions(
                        new View(1, Membership.parse(lines("1=a 2=b 3=c"))),
                        false,
                        host -> {
                            asked.add(host);
                            return List.of();
                        });
        assertThat(contradictions.in(List.of(vote(4, "1=a.example 2=b.example 3=c.example 4=d"))))
                .extracting(Finding::severity)
                .containsExactly(Finding.Severity.OK);
        assertThat(asked).isEmpty();
    }

    @Test
    void strangersCannotFloodTheFindingsOrHideADangerousOne() {
        List<Claim> claims = new ArrayList<>(List.of(new Claim.Members(9, "x", "no members")));
        LongStream.range(10, 70).forEach(sid -> claims.add(vote(sid, "1=a 2=b " + sid + "=z")));
        claims.add(vote(99, "1=a server.2=" + "x".repeat(50_000) + ":1:2 99=z"));
        List<Finding> found = found(1, "1=a 2=b", false, claims);
        assertThat(found).hasSize(8).allMatch(one -> one.text().length() <= 1_000);
        assertThat(found.getFirst().severity()).isEqualTo(Finding.Severity.WARNING);
    }
}
