package zabra.tools.ensemble;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import zabra.json.JsonObject;

/** Prints the status of an ensemble as a table or as JSON. */
public final class EnsembleReport {
    private static final List<String> TITLES =
            List.of("SERVER", "CLIENTS AT", "ROLE", "VERSION", "STATE");

    private final EnsembleStatus status;

    public EnsembleReport(EnsembleStatus status) {
        this.status = status;
    }

    /** Prints the table. */
    public void print(PrintWriter out) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(TITLES);
        for (MemberStatus server : status.servers().values()) {
            boolean ready = !status.isMember(server.sid()) && status.hasCaughtUp(server.sid());
            rows.add(
                    List.of(
                            Long.toString(server.sid()),
                            server.address(),
                            role(server),
                            server.version().isEmpty() ? "?" : server.version(),
                            server.state() + (ready ? "; it is ready to be added" : "")));
        }
        StringBuilder format = new StringBuilder();
        for (int column = 0; column < TITLES.size() - 1; column++) {
            int at = column;
            int width = rows.stream().mapToInt(row -> row.get(at).length()).max().orElse(1);
            format.append("%-").append(width).append("s  ");
        }
        rows.forEach(row -> out.printf(format + "%s%n", row.toArray()));
        if (status.unseen() > 0) {
            out.println(
                    "Servers that follow and are not shown, because nobody said where they are: "
                            + status.unseen()
                            + ". Name them in --server, too.");
        }
        out.println(EnsembleMessages.outlook(status));
    }

    private String role(MemberStatus server) {
        if (!status.isMember(server.sid())) {
            return "no member";
        }
        return status.membership().isVoter(server.sid()) ? "voter" : "observer";
    }

    /** The status as one JSON object. */
    public String json() {
        return new JsonObject()
                .put("version", Long.toHexString(status.membership().version()))
                .put("quorum", status.hasQuorum() || status.hasUnseenLeader())
                .put("survivesOneFailure", status.hasQuorum() && status.needed().isEmpty())
                .put("servers", status.servers().values().stream().map(this::json))
                .put("unseen", status.unseen())
                .put("outlook", EnsembleMessages.outlook(status))
                .toString();
    }

    private JsonObject json(MemberStatus server) {
        return new JsonObject()
                .put("id", server.sid())
                .put("address", server.address())
                .put("role", role(server).replace(' ', '-'))
                .put("state", server.mode().name().toLowerCase(Locale.ROOT))
                .put("behind", server.behind())
                .put("version", server.version())
                .put("problem", server.connectError());
    }
}
