package zabra.cli.access;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.review.KnownClients;
import zabra.admin.review.RuleReview;
import zabra.admin.survey.AccessSurvey;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.peer.access.Need;
import zabra.peer.access.RuleText;
import zabra.peer.access.RuleWarnings;
import zabra.peer.access.Rules;
import zabra.protocol.Id;
import zabra.protocol.Printable;
import zabra.protocol.text.DurationText;
import zabra.tools.access.AccessLine;
import zabra.tools.access.AccessText;
import zabra.tools.access.Suggestion;
import zabra.tools.access.UnusedSubtrees;
import zabra.tools.text.Table;

/**
 * Runs the actions that change nothing. Each method returns the exit code, which is 1 if a server's
 * part is missing.
 */
record AccessViews(Report report, AccessLine line) {
    private static final List<Need> EXPLAINED =
            List.of(
                    Need.STAT,
                    Need.READ,
                    Need.WRITE,
                    Need.CREATE,
                    Need.DELETE,
                    Need.SET_ACL,
                    Need.READ_SUBTREE);

    private record Decision(String action, boolean allowed, String rule) {}

    private record Explanation(String path, List<Decision> decisions) {}

    int show(AccessSurvey survey) throws IOException, InterruptedException {
        AccessSurvey.Overview overview = survey.overview();
        List<String> warnings = warn(RuleReview.of(overview, survey));
        report.result(
                () -> JsonRecords.write(overview).put("warnings", warnings),
                () ->
                        String.join(
                                "\n",
                                AccessText.overview(overview, line, System.currentTimeMillis())));
        return end(survey);
    }

    /** Prints the warnings about these rules, and returns them. */
    List<String> review(String rules, String source, AccessSurvey survey)
            throws InterruptedException {
        return warn(RuleReview.of(rules, source, survey));
    }

    private List<String> warn(List<String> warnings) {
        AccessText.first(warnings).forEach(report::warn);
        return warnings;
    }

    private int end(AccessSurvey survey) {
        survey.problems().forEach(report::warn);
        return survey.isComplete() ? 0 : 1;
    }

    static String enforced(AccessSurvey survey) throws IOException, InterruptedException {
        String rules = survey.rules().enforced();
        if (rules.isEmpty()) {
            throw new IOException("no rules are in force, so only ACLs decide");
        }
        return rules;
    }

    private long watchedSince(AccessSurvey survey) throws IOException, InterruptedException {
        long since = survey.rules().watchedSince();
        if (since == 0) {
            throw new IOException("nothing is recorded. First run: " + line.of("watch"));
        }
        return since;
    }

    int rules(AccessSurvey survey) throws IOException, InterruptedException {
        String rules = enforced(survey);
        report.result(() -> new JsonObject().put("rules", rules), rules::stripTrailing);
        return 0;
    }

    int suggest(AccessSurvey survey) throws IOException, InterruptedException {
        long since = watchedSince(survey);
        String enforced = survey.rules().enforced();
        KnownClients clients = KnownClients.of(survey);
        if (!enforced.isEmpty()
                && survey.members().stream()
                        .allMatch(member -> member.state().problem().isEmpty())) {
            clients = clients.under(RuleText.parse(enforced));
        }
        Suggestion suggestion = new Suggestion(clients, survey::children);
        if (suggestion.blockCount() == 0 && clients.refused().isEmpty()) {
            warn(suggestion.warnings());
            survey.problems().forEach(report::warn);
            throw new IOException(
                    "no client has used the tree since "
                            + AccessText.time(since)
                            + ", except administrators. Let the applications run, and try again");
        }
        List<String> warnings = new ArrayList<>();
        warnings.add(
                "The record covers "
                        + DurationText.compact(System.currentTimeMillis() - since)
                        + ". It lacks rarer work, such as a monthly job or a failover.");
        warnings.add("Everybody who has used the tree has a block, also an intruder.");
        warnings.addAll(RuleReview.ofServers(survey));
        warnings.addAll(AccessText.gaps(survey.gaps()));
        warnings.addAll(survey.problems());
        String rules =
                "# Suggested by zabra access, from the use since "
                        + AccessText.time(since)
                        + ". Check before you apply:\n"
                        + Stream.concat(
                                        AccessText.first(suggestion.warnings()).stream(),
                                        warnings.stream())
                                .map(warning -> "# - " + warning + "\n")
                                .collect(Collectors.joining())
                        + "\n"
                        + suggestion.text();
        warnings.addAll(0, suggestion.warnings());
        report.result(
                () ->
                        new JsonObject()
                                .put("complete", survey.isComplete())
                                .put("warnings", warnings)
                                .put("rules", rules),
                rules::stripTrailing);
        return end(survey);
    }

    int explain(String text, String path, List<Id> identities)
            throws IOException, InterruptedException {
        List<String> warnings = new ArrayList<>(RuleWarnings.of(text, Optional.empty()));
        identities.forEach(id ->
                RuleWarnings.ofClient(id.scheme() + ":" + id.id())
                        .ifPresent(
                                warning -> warnings.add("--client: " + Printable.line(warning))));
        warn(warnings);
        Rules rules = RuleText.parse(text);
        int[] blocks = rules.blocksOf(identities);
        List<Decision> decisions =
                EXPLAINED.stream()
                        .map(need ->
                                new Decision(
                                        need.word(),
                                        rules.allows(blocks, path, need),
                                        rules.explain(blocks, path, need)))
                        .toList();
        Table table = new Table(0, List.of("ACTION", "RESULT", "RULE"));
        decisions.forEach(one ->
                table.add(List.of(one.action, one.allowed ? "allowed" : "refused", one.rule)));
        report.result(
                () -> JsonRecords.write(new Explanation(path, decisions)).put("warnings", warnings),
                () ->
                        String.join("\n", table.lines())
                                + "\n"
                                + "The znode's ACL must allow an action, too. No rule applies to an"
                                + " administrator.");
        return 0;
    }

    int unused(AccessSurvey survey, Optional<Duration> age)
            throws IOException, InterruptedException {
        long since = watchedSince(survey);
        long now = System.currentTimeMillis();
        long before = age.map(length -> now - length.toMillis()).orElse(1L);
        if (age.isPresent() && before < since) {
            throw new IOException(
                    "the record covers only "
                            + DurationText.compact(now - since)
                            + ", which is less than --for");
        }
        UnusedSubtrees.Found found =
                UnusedSubtrees.find(
                        KnownClients.of(survey).recordedOrRefused(), survey::children, before);
        List<String> lines = new ArrayList<>();
        lines.add(
                "The record covers "
                        + DurationText.compact(now - since)
                        + ". Rarer work may need these znodes.");
        lines.addAll(AccessText.gaps(survey.gaps()));
        lines.addAll(AccessText.unused(found, since));
        report.result(
                () ->
                        JsonRecords.write(found)
                                .put("complete", survey.isComplete())
                                .put("watchedSince", since)
                                .put(
                                        "gaps",
                                        survey.gaps().stream().map(JsonRecords::write).toList()),
                () -> String.join("\n", lines));
        if (found.notExamined() > 0) {
            report.warn(found.notExamined() + " children of very large parents were not examined");
        }
        return end(survey);
    }
}
