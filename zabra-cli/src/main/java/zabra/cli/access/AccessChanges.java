package zabra.cli.access;

import java.util.List;
import java.util.Optional;
import zabra.admin.review.RuleReview;
import zabra.admin.survey.AccessSurvey;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.peer.access.Refusals;
import zabra.peer.access.StoredAccess;
import zabra.protocol.text.DurationText;
import zabra.tools.access.AccessAdmin.Change;
import zabra.tools.access.AccessLine;
import zabra.tools.access.AccessText;

/** Prints the results of the actions that change something. Each method returns the exit code. */
record AccessChanges(Report report, AccessLine line) {
    int watched(Change change) {
        long since = change.now().watchedSince();
        if (since == 0) {
            return print(change, "The servers record nothing, and have deleted their records.");
        }
        return print(
                change,
                "The servers record who uses what, since "
                        + AccessText.time(since)
                        + ".\n"
                        + "After every application has worked, restarted and failed over, run: "
                        + line.of("suggest"));
    }

    private List<String> review(Optional<String> rules, String source, Change change)
            throws InterruptedException {
        return rules.isEmpty()
                ? List.of()
                : new AccessViews(report, line).review(rules.get(), source, change.survey());
    }

    int rehearsed(String file, Change change) throws InterruptedException {
        List<String> warnings = review(change.now().rehearsed(), file, change);
        return print(
                change,
                json(change).put("warnings", warnings),
                change.now()
                        .rehearsed()
                        .map(rules ->
                                "Rehearsing "
                                        + AccessText.describe(rules)
                                        + ". These rules refuse nothing.\n"
                                        + "To see what they would refuse, run: "
                                        + line.show())
                        .orElse("There is no rehearsal."));
    }

    int applied(List<String> warnings, Change change) {
        return print(
                change,
                json(change).put("warnings", warnings),
                change.now()
                        .trial()
                        .map(trial ->
                                "Enforcing "
                                        + AccessText.describe(trial.rules())
                                        + ", on trial. The rules revert in "
                                        + DurationText.compact(trial.timeoutMillis())
                                        + ".\nTo see the refusals, run: "
                                        + line.show()
                                        + "\nTo keep the rules, run:   "
                                        + line.of("confirm")
                                        + "\nTo revert them now, run:  "
                                        + line.of("revert"))
                        .orElse("These rules are in force already."));
    }

    int confirmed(Change change) throws InterruptedException {
        List<String> warnings = review(change.now().enforced(), RuleReview.IN_FORCE, change);
        Refusals.Report refused = change.survey().refused();
        List<String> lines = AccessText.refusals("Refused during the trial", refused);
        return print(
                change,
                json(change).put("refused", JsonRecords.write(refused)).put("warnings", warnings),
                "The rules stay.\n" + String.join("\n", lines));
    }

    int removed(Change change) {
        return print(
                change,
                change.now()
                        .enforced()
                        .map(rules ->
                                "The earlier rules are in force again: "
                                        + AccessText.describe(rules)
                                        + ".")
                        .orElse("No rules are in force. Only ACLs protect the tree."));
    }

    private int print(Change change, String text) {
        return print(change, json(change), text);
    }

    /** A server that is down gets the change when it returns, so that is no failure. */
    private int print(Change change, JsonObject json, String text) {
        AccessSurvey survey = change.survey();
        report.result(() -> json, () -> text);
        survey.problems().forEach(report::warn);
        change.behind()
                .forEach(sid -> report.warn("server " + sid + " has not applied the change yet"));
        return isComplete(change) ? 0 : 1;
    }

    private static boolean isComplete(Change change) {
        AccessSurvey survey = change.survey();
        return change.behind().isEmpty()
                && survey.members().stream()
                        .noneMatch(
                                member -> !member.hasAnswered() && survey.serves(member.server()));
    }

    private static JsonObject json(Change change) {
        StoredAccess now = change.now();
        return new JsonObject()
                .put("complete", isComplete(change))
                .put("problems", change.survey().problems())
                .put("behind", change.behind())
                .put("changed", !now.equals(change.before()))
                .put("watchedSince", now.watchedSince())
                .put("rehearsing", now.rehearsed().isPresent())
                .put("enforcing", now.enforced().isPresent())
                .put(
                        "revertsInMillis",
                        now.trial().map(StoredAccess.Trial::timeoutMillis).orElse(-1L));
    }
}
