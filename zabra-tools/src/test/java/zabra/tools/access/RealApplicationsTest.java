package zabra.tools.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.admin.reports.AccessReports;
import zabra.admin.review.KnownClients;
import zabra.peer.access.Need;
import zabra.peer.access.RuleText;
import zabra.peer.access.Rules;
import zabra.peer.access.UseRecord.Client;
import zabra.peer.access.UseRecord.Use;

/**
 * Replays real applications that have shared one server. Each file has the application's znodes,
 * its uses in one minute after its start, and its later uses in a failover, a restart, an expiry
 * and new work.
 */
class RealApplicationsTest {
    private static final List<String> NAMES =
            List.of("kafka", "hadoop", "helix", "elasticjob", "flink", "bookkeeper", "quiet");

    /** The words of the lines that begin with this word. */
    private static List<String[]> lines(String application, String kind) throws IOException {
        try (InputStream in =
                RealApplicationsTest.class.getResourceAsStream(application + ".txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .filter(words -> words[0].equals(kind))
                    .toList();
        }
    }

    private static List<Client> clients(String application, String kind) throws IOException {
        return lines(application, kind).stream()
                .map(words ->
                        new Client(
                                words[1],
                                List.of(),
                                List.of(
                                        new Use(
                                                words[2],
                                                List.of(words[3].split(",", -1)),
                                                List.of(words[4].split(",", -1)),
                                                1))))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "hadoop", "helix", "elasticjob", "flink", "bookkeeper"})
    void oneBlockAllowsTheNextDayAndNothingOfTheNeighbours(String application) throws IOException {
        FakeTree tree = new FakeTree();
        List<Client> everybody = new ArrayList<>();
        List<String> foreign = new ArrayList<>();
        for (String name : NAMES) {
            everybody.addAll(clients(name, "use"));
            for (String[] words : lines(name, "znode")) {
                tree.znodes.put(
                        words[1],
                        new AccessReports.Details(
                                words[2],
                                Long.parseLong(words[3]),
                                Integer.parseInt(words[4]),
                                words[5].equals("ephemeral")));
                if (!name.equals(application)) {
                    foreign.add(words[1]);
                }
            }
        }
        check(application, everybody, tree, foreign);
        // The same holds if all neighbours are quiet.
        check(application, clients(application, "use"), tree, foreign);
    }

    private static void check(
            String application, List<Client> record, FakeTree tree, List<String> foreign)
            throws IOException {
        Rules rules =
                RuleText.parse(
                        new Suggestion(new KnownClients(record, List.of(), List.of()), tree)
                                .text());
        List<Client> later = clients(application, "later");
        int[] blocks = rules.blocksOf(later.getFirst().key());
        for (Client client : later) {
            Use use = client.uses().getFirst();
            assertThat(rules.blocksOf(client.key())).isEqualTo(blocks);
            assertThat(KnownClients.refusedPart(rules, blocks, use).needs()).as("%s", use).isZero();
        }
        for (Need need : List.of(Need.READ, Need.WRITE, Need.DELETE)) {
            assertThat(foreign).noneMatch(path -> rules.allows(blocks, path, need));
        }
    }
}
