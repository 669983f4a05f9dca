package zabra.tools.ensemble;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.admin.verdict.Assessment;
import zabra.admin.verdict.Judge;
import zabra.json.JsonObject;
import zabra.tools.text.Table;

/** Prints the status of an ensemble as a table or as JSON. */
public final class EnsembleReport {
    private static final List<String> TITLES =
            List.of("SERVER", "CLIENTS AT", "ROLE", "VERSION", "STATE");

    private final Assessment verdict;
    private final EnsembleStatus status;
    private final boolean survivesOneFailure;

    public EnsembleReport(EnsembleStatus asked) {
        Judge judge = Judge.of(asked);
        survivesOneFailure = judge.survivesOneFailure();
        verdict = Assessment.of(judge, Set.of());
        status =
                new EnsembleStatus(
                        asked.membership(), judge.servers(), asked.leaderZxid(), asked.unseen());
    }

    public boolean hasQuorum() {
        return verdict.quorum();
    }

    /** Prints the table. */
    public void print(PrintWriter out) {
        Table rows = new Table(0, TITLES);
        for (MemberStatus server : status.servers()) {
            boolean ready = !status.isMember(server.sid()) && status.hasCaughtUp(server.sid());
            rows.add(
                    List.of(
                            Long.toString(server.sid()),
                            server.address(),
                            role(server),
                            server.version().isEmpty() ? "?" : server.version(),
                            status.state(server) + (ready ? "; it is ready to be added" : "")));
        }
        rows.lines().forEach(out::println);
        if (status.unseen() > 0) {
            out.println(
                    (status.unseen() == 1
                                    ? "One more server follows"
                                    : status.unseen() + " more servers follow")
                            + " the leader without being listed. Stop a server that you have"
                            + " removed. To see any other, name it in --server, too.");
        }
        out.println(EnsembleMessages.outlook(status, verdict));
    }

    private String role(MemberStatus server) {
        if (!status.isMember(server.sid())) {
            return "no member";
        }
        return status.membership().isVoter(server.sid()) ? "voter" : "observer";
    }

    /** The status as one JSON object. */
    public JsonObject json() {
        return new JsonObject()
                .put("version", Long.toHexString(status.membership().version()))
                // A follower shows that there is a leader. Released scripts rely on that.
                .put("quorum", verdict.quorum() || status.hasUnseenLeader())
                .put("survivesOneFailure", survivesOneFailure)
                .put("servers", status.servers().stream().map(this::json))
                .put("unseen", status.unseen())
                .put("outlook", EnsembleMessages.outlook(status, verdict));
    }

    private JsonObject json(MemberStatus server) {
        return new JsonObject()
                .put("id", server.sid())
                .put("address", server.address())
                .put("role", role(server).replace(' ', '-'))
                .put("state", server.mode().name().toLowerCase(Locale.ROOT))
                .put("behind", status.behind(server).orElse(0L))
                .put("version", server.version())
                .put("problem", server.connectError())
                .put(
                        "mayStop",
                        verdict.servers().get(status.servers().indexOf(server)).stop().mayStop());
    }
}
