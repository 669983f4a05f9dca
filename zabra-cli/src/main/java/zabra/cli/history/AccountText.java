package zabra.cli.history;

import java.util.List;
import java.util.stream.Stream;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.tools.history.Account;
import zabra.tools.history.ChangeRun;
import zabra.tools.history.Clients;

/**
 * Prints what an undo takes back, and which deletes stay.
 *
 * @param linesMax a longer list is cut, and its last line counts the rest
 */
record AccountText(Account account, String root, Clients clients, int linesMax, Report report) {
    /** Prints the newest runs, because a recursive delete ends with the root. */
    void sayTaken(String title, List<ChangeRun> runs) {
        report.say(title);
        int cut = Math.max(0, runs.size() - linesMax);
        runs.subList(cut, runs.size()).forEach(this::say);
        sayRest(runs.subList(0, cut), 0);
    }

    /** {@code taken} names the taken deletes, such as {@code Candidates}. */
    void sayStaying(String taken) {
        sayList("Other deletes, which stay:", account.unusual(), 0);
        sayList(
                "Deletes that look like the application's work, which stay:",
                account.ordinary(),
                account.unnamed());
        long needless = account.needless();
        report.say(
                "Deletes at or below %s: %d. %s: %d. Staying: %d.%s"
                        .formatted(
                                root,
                                account.total(),
                                taken,
                                Account.count(account.taken()),
                                account.staying(),
                                needless == 0
                                        ? ""
                                        : " Deletes that need no undo, because the znode is back or"
                                                + " was temporary: "
                                                + needless
                                                + "."));
    }

    private void sayList(String title, List<ChangeRun> runs, long unnamed) {
        if (!runs.isEmpty() || unnamed > 0) {
            report.say(title);
        }
        List<ChangeRun> shown = shown(runs);
        shown.forEach(this::say);
        sayRest(runs.subList(shown.size(), runs.size()), unnamed);
    }

    private List<ChangeRun> shown(List<ChangeRun> runs) {
        return runs.subList(0, Math.min(linesMax, runs.size()));
    }

    private void say(ChangeRun run) {
        report.say("  " + run.text(clients.of(run.session())));
    }

    private void sayRest(List<ChangeRun> rest, long unnamed) {
        if (!rest.isEmpty()) {
            report.say(
                    "  and %d more, by %s (see --verbose)"
                            .formatted(Account.count(rest), sessions(rest)));
        }
        if (unnamed > 0) {
            report.say(
                    "  and %d more, by older sessions (see zabra log --summary)"
                            .formatted(unnamed));
        }
    }

    /** For example {@code 61 deletes by 2 sessions}. */
    static String sum(List<ChangeRun> runs) {
        long count = Account.count(runs);
        return count + (count == 1 ? " delete by " : " deletes by ") + sessions(runs);
    }

    private static String sessions(List<ChangeRun> runs) {
        long count = runs.stream().mapToLong(ChangeRun::session).distinct().count();
        return count + (count == 1 ? " session" : " sessions");
    }

    /** Adds the deletes that stay, and the counts. */
    JsonObject addTo(JsonObject json) {
        List<ChangeRun> others =
                Stream.concat(shown(account.unusual()).stream(), shown(account.ordinary()).stream())
                        .toList();
        return json.put("others", json(others))
                .put(
                        "deletes",
                        new JsonObject()
                                .put("total", account.total())
                                .put("taken", Account.count(account.taken()))
                                .put("staying", account.staying())
                                .put("unlisted", account.staying() - Account.count(others))
                                .put("needless", account.needless()));
    }

    List<JsonObject> json(List<ChangeRun> runs) {
        return runs.stream().map(run -> run.json(clients.of(run.session()))).toList();
    }
}
