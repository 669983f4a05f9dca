package zabra.tools.reload;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.reports.KeyChange;
import zabra.admin.reports.Reload;
import zabra.protocol.Printable;

/** The lines of {@code zabra reload}. */
public final class ReloadText {
    private ReloadText() {}

    public static List<String> of(Reload result, boolean dryRun) {
        List<String> lines = new ArrayList<>();
        lines.add("Server " + result.server() + " " + heading(result, dryRun));
        for (KeyChange change : result.changes()) {
            lines.add(row(change.state(), change.text()));
        }
        result.warnings().forEach(text -> lines.add(row("warning", text)));
        result.risks()
                .forEach(text ->
                        lines.add(
                                row(
                                        dryRun || !result.succeeded() ? "to confirm" : "confirmed",
                                        text)));
        Stream.concat(result.errors().stream(), result.unfinished().stream())
                .forEach(text -> lines.add(row("error", text)));
        return lines.stream().map(Printable::line).toList();
    }

    private static String heading(Reload result, boolean dryRun) {
        if (!result.succeeded()) {
            return dryRun ? "would not reload:" : "has changed nothing:";
        }
        if (result.unfinished().isPresent()) {
            return "has not finished:";
        }
        if (result.changes().isEmpty()) {
            return "has found no change in " + result.file();
        }
        return (dryRun ? "would reload " : "has reloaded ") + result.file() + ":";
    }

    private static String row(String label, String text) {
        return "  %-10s  %s".formatted(label, text);
    }

    /** Says which members have reloaded, and which have not. */
    public static String summary(List<Long> members, List<Reload> results) {
        List<Long> done =
                results.stream()
                        .filter(each -> each.succeeded() && ReloadRun.hasAnswered(each))
                        .map(Reload::server)
                        .toList();
        List<Long> unknown =
                results.stream()
                        .filter(each -> each.succeeded() && !ReloadRun.hasAnswered(each))
                        .map(Reload::server)
                        .toList();
        List<Long> left =
                members.stream()
                        .filter(sid -> !done.contains(sid) && !unknown.contains(sid))
                        .toList();
        return "Reloaded: "
                + names(done)
                + "."
                + (unknown.isEmpty() ? "" : " Unknown: " + names(unknown) + ".")
                + (left.isEmpty() ? "" : " Not reloaded: " + names(left) + ".");
    }

    private static String names(List<Long> servers) {
        return servers.isEmpty()
                ? "no server"
                : servers.stream().map(sid -> "server " + sid).collect(Collectors.joining(", "));
    }
}
