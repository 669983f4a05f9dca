package zabra.tools.check;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.verdict.Findings;
import zabra.json.JsonObject;

/** Collects findings in order, and prints them as text or JSON. Not thread-safe. */
public final class CheckReport {
    private final List<Finding> all;

    /** The warnings that need no action. See {@link #note}. */
    private final Set<Finding> notes;

    private final String subject;
    private final Set<String> accepted;
    private boolean quiet;

    /** The first line of the text while nobody can write. */
    private Optional<String> outage = Optional.empty();

    CheckReport() {
        this(Set.of());
    }

    /**
     * @param accepted ids of unknown findings that count as warnings
     */
    CheckReport(Set<String> accepted) {
        this(new ArrayList<>(), new HashSet<>(), "", accepted);
    }

    private CheckReport(
            List<Finding> all, Set<Finding> notes, String subject, Set<String> accepted) {
        this.notes = notes;
        this.accepted = accepted;
        this.all = all;
        this.subject = subject;
    }

    /** A view of this report that adds findings about one file, directory or server. */
    CheckReport about(Object what) {
        return new CheckReport(all, notes, what.toString(), accepted);
    }

    void add(Finding finding) {
        boolean checked = finding.severity() == Severity.UNKNOWN && accepted.contains(finding.id());
        all.add((checked ? finding.as(Severity.WARNING) : finding).about(subject));
    }

    /** Adds a warning that needs no action. The text omits it if the migration can go on. */
    void note(Finding finding) {
        add(finding);
        notes.add(all.getLast());
    }

    /** The ids that the user has given to {@code --accept}. */
    Set<String> accepted() {
        return accepted;
    }

    boolean has(FindingKind kind) {
        return all.stream().anyMatch(finding -> finding.is(kind));
    }

    /** For a problem whose cure may need a restart. */
    void blockerUnlessAccepted(Finding finding) {
        if (accepted.contains(finding.id())) {
            add(finding.as(Severity.WARNING));
        } else {
            String remedy =
                    finding.remedy() + " If the cure needs a restart, add --accept=" + finding.id();
            add(finding.saying(finding.text(), remedy.strip()).as(Severity.BLOCKER));
        }
    }

    /** The ids of the blocking findings. */
    List<String> blockers() {
        return ids(Severity.BLOCKER).stream().distinct().toList();
    }

    boolean hasBlockers() {
        return !ids(Severity.BLOCKER).isEmpty();
    }

    /** Whether the only obstacles are answers that may still come. */
    boolean awaitsAnswers() {
        return !hasBlockers()
                && Set.of(FindingKind.ENSEMBLE_FAILOVER_UNKNOWN.id(), FindingKind.SERVER_LATE.id())
                        .containsAll(ids(Severity.UNKNOWN));
    }

    /** From now on the text has only the problems that remain after a migration. */
    void beQuiet() {
        quiet = true;
    }

    /** The text begins with the action, and leaves out choices. Call it on the whole report. */
    void beginWithOutage(Optional<String> action) {
        outage = Optional.of("Nobody can write." + action.map(text -> " " + text).orElse(""));
    }

    private boolean isPrinted(Finding finding) {
        if (outage.isPresent() && Findings.canWait(finding.id(), finding.severity())) {
            return false;
        }
        if (quiet) {
            return finding.severity() != Severity.OK && !isOfMigration(finding);
        }
        return !has(FindingKind.MIGRATION_NEXT) || needsAction(finding);
    }

    private static boolean isOfMigration(Finding finding) {
        return FindingKind.of(finding.id())
                .filter(kind -> kind.scope() == FindingKind.Scope.MIGRATION)
                .isPresent();
    }

    private boolean needsAction(Finding finding) {
        return finding.severity() == Severity.OK
                ? finding.is(FindingKind.ENSEMBLE_PLAN) || finding.is(FindingKind.MIGRATION_NEXT)
                : !notes.contains(finding);
    }

    void addAll(CheckReport others) {
        all.addAll(others.all);
        notes.addAll(others.notes);
        outage = others.outage;
    }

    /** Whether no finding is blocking or unknown. */
    public boolean passed() {
        return !hasBlockers() && ids(Severity.UNKNOWN).isEmpty();
    }

    private List<String> ids(Severity severity) {
        return all.stream().filter(each -> each.severity() == severity).map(Finding::id).toList();
    }

    /** The lines in the order of their headings. Equal problems share one line and one heading. */
    private List<Finding> printed() {
        Map<Finding, Set<String>> subjects = new LinkedHashMap<>();
        for (Finding one : all.stream().filter(this::isPrinted).toList()) {
            Finding same = one.severity() == Severity.OK ? one : one.about("").of(List.of());
            subjects.computeIfAbsent(same, _ -> new LinkedHashSet<>()).add(one.about());
        }
        List<Finding> lines = new ArrayList<>();
        subjects.forEach((same, some) -> lines.add(same.about(String.join(", ", some))));
        List<String> headings =
                Stream.concat(all.stream(), lines.stream()).map(Finding::about).distinct().toList();
        // The next step of a migration comes last, where the reader looks.
        lines.sort(
                Comparator.comparing((Finding one) -> one.is(FindingKind.MIGRATION_NEXT))
                        .thenComparingInt(one -> headings.indexOf(one.about())));
        return lines;
    }

    /** Prints the findings under a heading for each file, directory or server. */
    public void print(PrintWriter out) {
        outage.ifPresent(out::println);
        String about = "";
        for (Finding finding : printed()) {
            if (!finding.about().equals(about)) {
                about = finding.about();
                out.println(about);
            }
            out.printf("  %-8s  %s%n", finding.severity().labelOfCheck(), finding.text());
            if (!finding.remedy().isEmpty()) {
                out.printf("  %-8s  -> %s%n", "", finding.remedy());
            }
        }
        List<String> unknown = ids(Severity.UNKNOWN);
        int blockers = ids(Severity.BLOCKER).size();
        if (blockers > 0) {
            out.println(blockers + (blockers == 1 ? " blocking problem." : " blocking problems."));
        } else if (unknown.isEmpty()) {
            out.println("No blocking problems.");
        } else {
            out.println(
                    "The result is unknown. If you have checked these points yourself, add"
                            + " --accept="
                            + String.join(",", new TreeSet<>(unknown)));
        }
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
                .put("severity", finding.severity().wordOfCheck())
                .put("id", finding.id())
                .put("about", finding.about())
                .put("text", finding.text())
                .put("remedy", finding.remedy());
    }
}
