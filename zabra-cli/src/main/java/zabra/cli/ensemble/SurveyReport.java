package zabra.cli.ensemble;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import zabra.json.JsonObject;

/** How the members of an ensemble are shown. */
final class SurveyReport {
    private static final List<String> TITLES =
            List.of("SERVER", "CLIENTS AT", "ROLE", "VERSION", "STATE");

    private final Survey survey;

    SurveyReport(Survey survey) {
        this.survey = survey;
    }

    /** For people. */
    void print(PrintWriter out) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(TITLES);
        for (Seat seat : survey.seats().values()) {
            boolean ready = !survey.isMember(seat.sid()) && survey.hasCaughtUp(seat.sid());
            rows.add(
                    List.of(
                            Long.toString(seat.sid()),
                            seat.address(),
                            role(seat),
                            seat.version().isEmpty() ? "?" : seat.version(),
                            seat.state() + (ready ? "; it is ready to be added" : "")));
        }
        StringBuilder format = new StringBuilder();
        for (int column = 0; column < TITLES.size() - 1; column++) {
            int at = column;
            int width = rows.stream().mapToInt(row -> row.get(at).length()).max().orElse(1);
            format.append("%-").append(width).append("s  ");
        }
        rows.forEach(row -> out.printf(format + "%s%n", row.toArray()));
        if (survey.unseen() > 0) {
            out.println(
                    "Servers that follow and are not shown, because nobody said where they are: "
                            + survey.unseen()
                            + ". Name them in --server, too.");
        }
        out.println(Sentences.outlook(survey));
    }

    private String role(Seat seat) {
        if (!survey.isMember(seat.sid())) {
            return "no member";
        }
        return survey.membership().isVoter(seat.sid()) ? "voter" : "observer";
    }

    /** For programs: one object. */
    String json() {
        return new JsonObject()
                .put("version", Long.toHexString(survey.membership().version()))
                .put("quorum", survey.hasQuorum() || survey.hasUnseenLeader())
                .put("survivesOneFailure", survey.hasQuorum() && survey.needed().isEmpty())
                .put("servers", survey.seats().values().stream().map(this::json))
                .put("unseen", survey.unseen())
                .put("outlook", Sentences.outlook(survey))
                .toString();
    }

    private JsonObject json(Seat seat) {
        return new JsonObject()
                .put("id", seat.sid())
                .put("address", seat.address())
                .put("role", role(seat).replace(' ', '-'))
                .put("state", seat.standing().name().toLowerCase(Locale.ROOT))
                .put("behind", seat.behind())
                .put("version", seat.version())
                .put("problem", seat.silence());
    }
}
