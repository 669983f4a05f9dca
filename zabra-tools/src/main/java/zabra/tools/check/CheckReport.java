package zabra.tools.check;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import zabra.json.JsonObject;
import zabra.tools.check.Finding.Severity;

/** Collects findings in order, and prints them as text or JSON. Not thread-safe. */
public final class CheckReport {
    private final List<Finding> all;
    private final String subject;

    CheckReport() {
        this(new ArrayList<>(), "");
    }

    private CheckReport(List<Finding> all, String subject) {
        this.all = all;
        this.subject = subject;
    }

    /** A view of this report that adds findings about one file, directory or server. */
    CheckReport about(Object what) {
        return new CheckReport(all, what.toString());
    }

    void ok(String id, String text) {
        add(Severity.OK, id, text, "");
    }

    void warning(String id, String text, String remedy) {
        add(Severity.WARNING, id, text, remedy);
    }

    void blocker(String id, String text, String remedy) {
        add(Severity.BLOCKER, id, text, remedy);
    }

    void add(Severity severity, String id, String text, String remedy) {
        all.add(new Finding(severity, id, subject, text, remedy));
    }

    void addAll(CheckReport others) {
        all.addAll(others.all);
    }

    /** Whether no finding is a blocker. */
    public boolean passed() {
        return blockerCount() == 0;
    }

    private long blockerCount() {
        return all.stream().filter(each -> each.severity() == Severity.BLOCKER).count();
    }

    /** Prints the findings under a heading for each file, directory or server. */
    public void print(PrintWriter out) {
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
        long count = blockerCount();
        out.println(
                count == 0
                        ? "The way is free."
                        : count == 1
                                ? "One thing is in the way."
                                : count + " things are in the way.");
    }

    /** The report as one JSON object. */
    public String json() {
        return new JsonObject()
                .put("free", passed())
                .put("findings", all.stream().map(CheckReport::json))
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
