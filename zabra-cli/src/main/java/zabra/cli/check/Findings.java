package zabra.cli.check;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import zabra.cli.check.Finding.Severity;
import zabra.json.JsonObject;

/** All that a check found out, in the order it did, and how that is told. One thread. */
final class Findings {
    private final List<Finding> all = new ArrayList<>();

    void fine(String id, Object about, String text) {
        add(Severity.FINE, id, about, text, "");
    }

    void know(String id, Object about, String text, String remedy) {
        add(Severity.KNOW, id, about, text, remedy);
    }

    void inTheWay(String id, Object about, String text, String remedy) {
        add(Severity.IN_THE_WAY, id, about, text, remedy);
    }

    void add(Severity severity, String id, Object about, String text, String remedy) {
        all.add(new Finding(severity, id, about.toString(), text, remedy));
    }

    void addAll(Findings others) {
        all.addAll(others.all);
    }

    /** Whether nothing is in the way. */
    boolean isFree() {
        return inTheWay() == 0;
    }

    private long inTheWay() {
        return all.stream().filter(each -> each.severity() == Severity.IN_THE_WAY).count();
    }

    /** For people: under a heading for each thing that was looked at. */
    void print(PrintWriter out) {
        String about = "";
        for (Finding finding : all) {
            if (!finding.about().equals(about)) {
                about = finding.about();
                out.println(about);
            }
            out.printf("  %-10s  %s%n", finding.severity().label(), finding.text());
            if (!finding.remedy().isEmpty()) {
                out.printf("  %-10s  -> %s%n", "", finding.remedy());
            }
        }
        long count = inTheWay();
        out.println(
                count == 0
                        ? "The way is free."
                        : count == 1
                                ? "One thing is in the way."
                                : count + " things are in the way.");
    }

    /** For programs: one object. */
    String json() {
        return new JsonObject()
                .put("free", isFree())
                .put("findings", all.stream().map(Findings::json))
                .toString();
    }

    private static JsonObject json(Finding finding) {
        return new JsonObject()
                .put("severity", finding.severity().id())
                .put("id", finding.id())
                .put("about", finding.about())
                .put("text", finding.text())
                .put("remedy", finding.remedy());
    }
}
