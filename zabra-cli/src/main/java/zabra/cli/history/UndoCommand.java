package zabra.cli.history;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.InterruptNotice;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.Purpose;
import zabra.tools.history.Clients;
import zabra.tools.history.LostEphemerals;
import zabra.tools.history.MissingLogException;
import zabra.tools.history.Mistake;
import zabra.tools.history.Moment;
import zabra.tools.history.OtherLogs;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedChanges;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tools.subtree.Leftovers;
import zabra.tools.subtree.PastMerge;
import zabra.tools.subtree.Plan;
import zabra.tools.subtree.SameEnsemble;
import zabra.tools.subtree.TakeBack;
import zabra.tools.subtree.Undo;

/** Takes back a mistake in a running ensemble, or puts a subtree of a past moment back. */
@Command(
        name = "undo",
        description = {
            "Takes back a delete, or other changes, in a running ensemble.",
            "",
            "It finds the accident in the log, and brings back the znodes that it took. It lists"
                + " the deletes that stay. If it is unsure, it asks, or fails without a terminal."
                + " With --session it takes back what one session changed. With --at it puts a past"
                + " subtree back. The zoo.cfg gives it the files, the server and the rights.",
            "",
            "It shows its plan and asks first. What other sessions have changed since stays, unless"
                + " you give --overwrite or --delete. It never creates or changes an ephemeral, but"
                + " names the clients that have lost theirs. If it is interrupted, run it again. If"
                + " a znode does not come back, it exits with 1."
        },
        footer = {
            "",
            "Examples:",
            "  zabra undo /app zoo.cfg",
            "  zabra undo /app zoo.cfg --session 0x100007a3c2f0001 --values",
            "  zabra undo /app zoo.cfg --server zk1:2181 --auth-file super.txt",
            "  zabra undo /app/config zoo.cfg --at 10m --overwrite",
            "  zabra undo /app zoo.cfg --at before:0x1000001ab --only data --overwrite",
            "  zabra undo /app zoo.cfg --from backup.zip --at end"
        })
public final class UndoCommand extends Subcommand {
    @Mixin private SubtreeArgument subtree;

    @Option(
            names = "--at",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "When the subtree was right: " + Moment.FORMS + ".")
    private Moment at;

    @Option(
            names = "--only",
            paramLabel = "data|acl",
            split = ",",
            description =
                    "With --at: put back only this part of the znode PATH, and no znode below it.")
    private Set<Undo.Part> only = new HashSet<>();

    @Mixin private MistakeOptions choice;
    @Mixin private UndoSource place;
    @Mixin private ConnectionOptions connection;
    @Mixin private MergeOptions merge;

    @Mixin private ValuesOption values;

    @Override
    protected int run() throws IOException, InterruptedException {
        choice.check(at != null, report);
        if (at == null && !choice.isSession() && merge.rules().delete()) {
            throw report.usage("--delete needs --at or --session");
        }
        if (!only.isEmpty() && (at == null || merge.rules().delete())) {
            throw report.usage("--only needs --at, and does not go with --delete");
        }
        // A path in --server makes the search of the files miss, so that refusal must come first.
        connection.addresses();
        connection.announce();
        try (InterruptNotice _ = merge.interruptNotice(report);
                SourceOptions source = place.find(connection, at != null, report)) {
            try {
                return at == null ? takeBack(source) : putBack(source);
            } catch (MissingLogException e) {
                nameOtherLogs(source);
                throw e;
            }
        }
    }

    private void nameOtherLogs(SourceOptions source) throws InterruptedException {
        try (Source files = source.open(report);
                AdminClient servers =
                        new AdminClient(
                                new Connections(connection).endpointsOfAnyMember(),
                                Purpose.STATUS)) {
            OtherLogs.lines(files, servers.search().servers(), System.currentTimeMillis())
                    .forEach(report::note);
        } catch (IOException e) {
            report.warn("cannot ask which server has more of the log: " + Failure.text(e));
        }
    }

    private int putBack(SourceOptions source) throws IOException, InterruptedException {
        String servers = connection.describe();
        try (Source files = source.open(report)) {
            PastTree<SortedTree> past = source.treeAt(files, at, report);
            return merge(
                    servers,
                    client ->
                            new Undo(
                                            client,
                                            connection.credentials(),
                                            past,
                                            subtree.path(),
                                            merge.rules(),
                                            report::progress)
                                    .only(only),
                    new JsonObject().put("moment", past.point().json()),
                    0,
                    () -> ownersSince(past, files));
        }
    }

    /** A backup may have the log of many days after the moment, so only a server's log is read. */
    private OwnerList ownersSince(PastTree<SortedTree> past, Source files)
            throws IOException, InterruptedException {
        if (!only.isEmpty() || files.directory().isEmpty()) {
            return OwnerList.NOBODY;
        }
        try (SortedChanges changes = new SortedChanges(subtree.path(), SourceOptions.room(files))) {
            changes.load(files, past.point().zxid() + 1, report::progress)
                    .ifPresent(this::warnOfMoreOwners);
            return owners(new LostEphemerals(subtree.path(), past, changes, _ -> true), files);
        }
    }

    private OwnerList owners(LostEphemerals lost, Source files)
            throws IOException, InterruptedException {
        return OwnerList.of(
                lost.owners(files, report::progress),
                new Clients(files, e -> report.warn(Failure.text(e))),
                new Connections(connection));
    }

    private void warnOfMoreOwners(String reason) {
        report.warn("the command may not name all clients that have lost ephemerals: " + reason);
    }

    private int takeBack(SourceOptions source) throws IOException, InterruptedException {
        String servers = connection.describe();
        String root = subtree.path();
        try (Source files = source.open(report);
                SortedChanges changes = new SortedChanges(root, SourceOptions.room(files))) {
            MistakeOptions.Found found = choice.find(files, root, merge.isVerbose(), report);
            Mistake mistake = found.mistake();
            PastTree<SortedTree> tree = source.treeAt(files, mistake.before(files), report);
            Optional<String> gap =
                    changes.load(files, mistake.selection().firstZxid(), report::progress);
            if (gap.isPresent()) {
                throw new MissingLogException(
                        "these files do not show all that has happened since: "
                                + gap.get()
                                + ". Use another server's files, or put the whole subtree back with"
                                + " --at "
                                + mistake.before(files));
            }
            TakeBack.Past past =
                    new TakeBack.Past(root, mistake, tree.tree(), changes, files, choice.hasEnd());
            return merge(
                    servers,
                    client -> {
                        if (!place.isOfLocalServer()) {
                            SameEnsemble.check(client, tree);
                        }
                        return new TakeBack(
                                client,
                                connection.credentials(),
                                past,
                                merge.rules(),
                                report::progress);
                    },
                    found.json().put("moment", tree.point().json()),
                    choice.isSession() ? 0 : found.text().account().staying(),
                    () ->
                            owners(
                                    new LostEphemerals(
                                            root, tree, changes, mistake.selection()::includes),
                                    files));
        }
    }

    private interface OwnerSearch {
        OwnerList run() throws IOException, InterruptedException;
    }

    /** Comes after the writes, so that the search neither delays nor fails the undo. */
    private void sayOwners(OwnerSearch search, JsonObject json) throws InterruptedException {
        try {
            OwnerList owners = search.run();
            owners.say(merge.isVerbose(), report);
            json.put("lostEphemerals", owners.json());
        } catch (IOException e) {
            warnOfMoreOwners(Failure.text(e));
        }
    }

    private int merge(
            String servers,
            Connections.Work<PastMerge> work,
            JsonObject json,
            long staying,
            OwnerSearch owners)
            throws IOException, InterruptedException {
        return new Connections(connection)
                .run(client -> {
                    PastMerge undo = work.run(client);
                    Plan plan = merge.plan(undo, servers, values.isGiven(), report);
                    if (!values.isGiven() && plan.discardsValues()) {
                        report.say("To see the data and the ACLs, run the command with --values.");
                    }
                    merge.sayRules(connection, client, json, report);
                    boolean applied = merge.apply(undo, plan, json, report);
                    sayOwners(owners, json);
                    Leftovers leftovers = undo.leftovers();
                    json.put("notBack", leftovers.count());
                    if (leftovers.count() > 0) {
                        return sayLeftovers(leftovers, applied, json);
                    }
                    String others =
                            staying == 0
                                    ? ""
                                    : " Deletes outside the accident, which stay: " + staying + ".";
                    report.result(() -> json, () -> MergeOptions.outcome(plan, applied) + others);
                    return 0;
                });
    }

    /** Returns the exit code. A dry run has done its job, whatever its plan leaves out. */
    private int sayLeftovers(Leftovers leftovers, boolean applied, JsonObject json) {
        leftovers.lines().forEach(report::say);
        if (merge.isDryRun()) {
            report.result(() -> json, () -> "Nothing was changed. The undo would be incomplete.");
            return 0;
        }
        Failure failure =
                Failure.failed(
                        (applied ? "" : "Nothing was changed. ")
                                + "The undo is incomplete. Znodes that are not as they were: "
                                + leftovers.count()
                                + ".");
        report.result(
                () -> json.put("error", failure.error()).put("message", failure.message()),
                failure::message);
        return 1;
    }
}
