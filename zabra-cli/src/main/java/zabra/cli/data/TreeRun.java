package zabra.cli.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import zabra.cli.history.SourceOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.recovery.Clusters;
import zabra.recovery.LaterWrites;
import zabra.recovery.NewId;
import zabra.storage.LastWrite;
import zabra.storage.StorageException;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.Source;
import zabra.tools.recovery.NewTree;
import zabra.tools.recovery.OtherMembers;
import zabra.tools.recovery.TreeRestore;
import zabra.tools.recovery.ZnodeChanges;

/** Prints a plan, or a restore in the mode new-epoch. */
record TreeRun(Report report, RestoreText text, RestoreTool tool, RestoreOptions options) {
    void run(InputStream input) throws IOException {
        if (options.applies()) {
            tool.check();
        }
        Replay replay = options.replay(report);
        String own = tool.location().cluster();
        Optional<TreeRestore> done =
                options.place() == null || options.plan
                        ? Optional.empty()
                        : TreeRestore.findDone(
                                tool,
                                options.place(),
                                options.moment(),
                                options.choice(),
                                options.ids(),
                                options.keepRules,
                                replay);
        if (done.isPresent()) {
            show(done.get(), new ClusterCheck(report, new Clusters(own, own, false, true)));
            return;
        }
        TreeRestore restore;
        try (Source source = options.open(input, report)) {
            restore =
                    new TreeRestore(
                            tool,
                            source,
                            options.moment(),
                            options.choice(),
                            options.ids(),
                            options.keepRules,
                            replay);
        }
        ClusterCheck clusters = new ClusterCheck(report, restore.clusters());
        clusters.begin();
        show(restore, clusters);
    }

    private void show(TreeRestore restore, ClusterCheck clusters) throws IOException {
        NewTree tree = restore.tree();
        String command = options.command(tree, restore.id());
        JsonObject json = tree.json().put("applied", options.applies()).put("command", command);
        clusters.addTo(json);
        if (restore.replaced().isPresent()) {
            sayLoss(restore, clusters.clusters(), json);
        } else if (!restore.isDone()) {
            text.sayNothingReplaced();
        }
        report.say("The server gets " + tree.past() + ".");
        report.say(tree.text());
        if (options.plan && restore.id() instanceof NewId.Given) {
            report.say(
                    "The servers become a new ensemble, because this server lacks the id of the"
                            + " backup. They ignore a server with the old id.");
        }
        text.sayRules(restore.rules(), options.adviceOnRules(), json);
        String line =
                (options.isPiped() ? ", with the same standard input:\n  " : ":\n  ") + command;
        String advice = "Nothing was changed. Stop all servers, and run this on each one" + line;
        if (!options.applies()) {
            findObstacle(json);
            report.result(() -> json, () -> advice);
        } else if (options.moment().kind() == Moment.Kind.TIME_AGO) {
            throw new IOException(
                    "a relative time would be another moment on each server. " + advice);
        } else {
            apply(restore, clusters, json);
            report.result(
                    () -> json,
                    () -> "Restored. Run this on all other servers, and start them all" + line);
        }
        clusters.end();
    }

    private void apply(TreeRestore restore, ClusterCheck clusters, JsonObject json)
            throws IOException {
        if (options.followsPlan()) {
            OtherMembers.runningBeside(tool.location())
                    .ifPresent(member ->
                            report.warn(member + ". Stop it, unless it is already restored"));
        }
        if (options.asks()) {
            clusters.confirm(options.place() == null);
        }
        report.progress("Writing the snapshot");
        text.beginReplacing();
        Optional<Path> saved = restore.apply();
        saved.ifPresent(text::saySaved);
        text.sayWayBack(json.put("saved", saved.orElse(null)));
    }

    private void sayLoss(TreeRestore restore, Clusters clusters, JsonObject json)
            throws IOException {
        LastWrite present = restore.replaced().orElseThrow();
        LaterWrites later = restore.discarded();
        Optional<ZnodeChanges> znodes = options.applies() ? Optional.empty() : compare(restore);
        JsonObject replaced = RestoreText.point(present).json();
        JsonObject discarded = RestoreText.json(later);
        boolean foreign =
                clusters.differ()
                        || (!later.isComplete()
                                && znodes.filter(ZnodeChanges::isForeign).isPresent());
        if (foreign) {
            String count =
                    znodes.map(each ->
                                    ", with "
                                            + RestoreText.count(
                                                    each.discarded() + each.replaced(), "znode"))
                            .orElse("");
            report.say("This discards all data of this server" + count + ".");
        } else {
            String count =
                    znodes.map(each -> ", and " + RestoreText.count(each.discarded(), "znode"))
                            .orElse("");
            text.sayDiscarded(later, count);
            znodes.ifPresent(this::sayChanges);
        }
        if (znodes.isPresent()) {
            ZnodeChanges changes = znodes.get();
            replaced.put("znodes", changes.present());
            discarded.put("znodes", changes.discarded());
        }
        if (foreign && !clusters.differ()) {
            report.warn(
                    "the backup shares no znode with this server. The backup may belong to another"
                            + " cluster");
        }
        text.sayReplaced(present);
        json.put("replaced", replaced).put("discarded", discarded);
    }

    private void sayChanges(ZnodeChanges changes) {
        if (changes.changed() > 0) {
            report.say(
                    "This changes the data or the ACL of "
                            + RestoreText.count(changes.changed(), "znode")
                            + ".");
        }
        if (changes.added() > 0) {
            report.say(
                    "This brings "
                            + RestoreText.count(changes.added(), "znode")
                            + " that the server lacks now.");
        }
    }

    /** Damaged data has no count, and must not prevent the restore that replaces it. */
    private Optional<ZnodeChanges> compare(TreeRestore restore) {
        report.progress("Counting the present znodes");
        try {
            Path temporary = SourceOptions.scratch();
            Path room = Files.isWritable(temporary) ? temporary : options.scratch();
            return Optional.of(restore.compareZnodes(Scratch.in(room)));
        } catch (IOException | StorageException e) {
            report.warn("the present znodes cannot be counted: " + e.getMessage());
            return Optional.empty();
        }
    }

    private void findObstacle(JsonObject json) {
        try {
            // A plan is made while the server runs, and says itself to stop all servers.
            if (options.plan) {
                tool.checkDirectories();
            } else {
                tool.check();
            }
        } catch (IOException e) {
            report.warn(Failure.text(e));
            json.put("obstacle", Failure.text(e));
        }
    }
}
