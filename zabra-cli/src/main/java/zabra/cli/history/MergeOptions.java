package zabra.cli.history;

import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Option;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.InterruptNotice;
import zabra.cli.terminal.Report;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.json.JsonObject;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.TreeRules;
import zabra.protocol.ErrorCode;
import zabra.tools.recovery.RuleChange;
import zabra.tools.subtree.Merge;
import zabra.tools.subtree.MergeRules;
import zabra.tools.subtree.Plan;
import zabra.tools.subtree.RefusedPlanException;
import zabra.tools.subtree.Step;

/** The options and the output that undo and import share. */
final class MergeOptions {
    private static final int EXAMPLES = 10;

    @Option(names = "--overwrite", description = "Replace data and ACLs that differ.")
    private boolean overwrite;

    @Option(
            names = "--delete",
            description = "Delete znodes that the source does not have, except ephemerals.")
    private boolean delete;

    @Option(
            names = "--no-sequences",
            description =
                    "Do not raise sequence numbers. New sequential children may then collide with"
                            + " restored ones.")
    private boolean noSequences;

    @Option(
            names = "--sequences-max",
            paramLabel = "N",
            description =
                    "Raise a parent's sequence number to the stored one if at most this many are"
                            + " missing ("
                            + MergeRules.SEQUENCES_MAX
                            + "). Each costs a create and a delete. An import refuses if the sum"
                            + " for all parents is higher.")
    private long sequencesMax = MergeRules.SEQUENCES_MAX;

    @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Option(
            names = {"-v", "--verbose"},
            description = "List every znode of the plan, and cut no other list.")
    private boolean verbose;

    /** The plan that is being applied; null before that. */
    private volatile Plan running;

    boolean isVerbose() {
        return verbose;
    }

    InterruptNotice interruptNotice(Report report) {
        return new InterruptNotice(
                report,
                () -> {
                    Plan plan = running;
                    return plan == null
                            ? "Nothing was changed."
                            : "At least %d of %d changes of znodes are made, and clients see them. Run the same command again to finish."
                                    .formatted(plan.made(), plan.changes());
                });
    }

    MergeRules rules() {
        return new MergeRules(overwrite, delete, !noSequences, sequencesMax);
    }

    Plan plan(Merge merge, String servers, boolean values, Report report)
            throws IOException, InterruptedException {
        if (sequencesMax < 0) {
            throw report.usage("--sequences-max must not be negative");
        }
        Plan plan = new Plan(verbose ? Integer.MAX_VALUE : EXAMPLES, values);
        try {
            merge.plan(plan);
        } catch (RefusedPlanException e) {
            say(plan, servers, report);
            report.addToFailure("plan", plan.json());
            throw e;
        }
        say(plan, servers, report);
        if (plan.writes()) {
            report.say(
                    "A client cannot restore zxids, times and versions. The znodes get new ones,"
                            + " and TTLs start again.");
        } else {
            report.say("  nothing is left to write");
        }
        return plan;
    }

    private static void say(Plan plan, String servers, Report report) {
        plan.warnings().forEach(report::warn);
        report.say("Plan for " + servers + ":");
        plan.lines().forEach(line -> report.say("  " + line));
    }

    /** Says which access rules cover the written znodes. No merge changes the rules. */
    void sayRules(ConnectionOptions connection, ZabraClient client, JsonObject json, Report report)
            throws InterruptedException {
        Optional<TreeRules> rules =
                connection.servers().chroot().isEmpty() ? readRules(client) : Optional.empty();
        report.say(
                "The access rules stay as they are"
                        + rules.map(known -> ": " + known.describe())
                                .orElse(". An administrator can see them with zabra access")
                        + ".");
        json.put("access", new RuleChange(rules, rules).json());
    }

    private static Optional<TreeRules> readRules(ZabraClient client) throws InterruptedException {
        try {
            Znode znode = client.get(StoredAccess.PATH).await();
            return Optional.of(TreeRules.of(znode.data(), znode.stat().mtime()));
        } catch (ClientException e) {
            return e.code() == ErrorCode.NONODE ? Optional.of(TreeRules.NONE) : Optional.empty();
        }
    }

    boolean isDryRun() {
        return dryRun;
    }

    /** Asks, and writes. Returns false if it had nothing to write, or this is a dry run. */
    boolean apply(Merge merge, Plan plan, JsonObject json, Report report)
            throws IOException, InterruptedException {
        boolean applied = plan.writes() && !dryRun;
        if (applied) {
            if (!yes) {
                report.confirm();
            }
            running = plan;
            merge.apply(report::warn);
        }
        long lower = plan.count(Step.Action.KEEP_SEQUENCE);
        if (lower > 0) {
            report.warn(
                    "new sequential children can get numbers that were given out before, below "
                            + plan.paths(Step.Action.KEEP_SEQUENCE).getFirst()
                            + (lower > 1 ? " and " + (lower - 1) + " more parents" : "")
                            + ". To avoid that, run the command with a higher --sequences-max, and"
                            + " with the right to create and delete children there");
        }
        json.put("plan", plan.json()).put("applied", applied);
        return applied;
    }

    /** The last line of a command that has succeeded. */
    static String outcome(Plan plan, boolean applied) {
        long kept = plan.count(Step.Action.KEEP_CHANGED);
        return (applied ? "Done." : "Nothing was changed.")
                + (kept == 0 ? "" : " Znodes that keep other data or another ACL: " + kept + ".");
    }
}
