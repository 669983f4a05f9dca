package zabra.tools.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import zabra.peer.access.TreeRules;
import zabra.recovery.Clusters;
import zabra.recovery.Decision;
import zabra.recovery.Facts;
import zabra.recovery.LaterWrites;
import zabra.recovery.NewId;
import zabra.recovery.Plan;
import zabra.recovery.Refusal;
import zabra.recovery.Request;
import zabra.recovery.Request.EpochChoice;
import zabra.recovery.Rules;
import zabra.recovery.SourceFacts;
import zabra.server.config.DataDirs;
import zabra.storage.LastWrite;
import zabra.storage.StorageException;
import zabra.tools.backup.ObjectStore;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.data.SavedFiles;
import zabra.tools.data.TreeSearch;
import zabra.tools.history.MissingMomentException;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Point;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;

/** Brings a stopped server to the tree of a past moment, in a new epoch. */
public final class TreeRestore {
    private static final String SEE_MANUAL = "See docs/recovery.md#access-rules";

    private final RestoreTool target;
    private final Facts facts;
    private final Plan plan;
    private final NewTree tree;
    private final LaterWrites discarded;
    private final RuleChange rules;
    private final Clusters clusters;
    private final NewId id;

    /** Whether an earlier run has already replaced the files. */
    private boolean done;

    /** Builds the new tree, and changes nothing. */
    public TreeRestore(
            RestoreTool target,
            Source source,
            Moment moment,
            EpochChoice choice,
            NewId.Choice ids,
            boolean keepsRules,
            Replay replay)
            throws IOException {
        this.target = target;
        facts = target.facts();
        Optional<TreeSearch.Found> search = target.search(facts);
        Optional<TreeRules> present = search.map(TreeSearch.Found::rules);
        if (keepsRules && present.isEmpty()) {
            throw new IOException(
                    "this server has no data, or damaged data, so it has no access rules to keep."
                            + " Nothing was changed. "
                            + SEE_MANUAL);
        }
        Optional<KeptRules> kept = present.filter(_ -> keepsRules).map(KeptRules::new);
        PastTree<DataTree> past;
        try {
            past = source.treeAt(moment, replay);
        } catch (MissingMomentException e) {
            throw choice instanceof EpochChoice.OfPlan ? withoutTreeOfPlan(e, moment, choice) : e;
        }
        long sourceId = EnsembleId.named(past.tree());
        long ownId = target.ensembleId(facts, search);
        id = ids.choose(sourceId, ownId);
        boolean idsDiffer =
                EnsembleId.differ(sourceId, ownId) && !id.equals(new NewId.Given(ownId));
        clusters = target.clusters(source.cluster(), idsDiffer, facts, search);
        SourceFacts found = id.addTo(source.facts(past));
        Decision decision =
                Rules.decide(
                        facts,
                        new Request.NewEpoch(
                                kept.map(own -> own.addTo(found)).orElse(found), choice));
        if (keepsRules && decision instanceof Refusal.OtherTree) {
            throw new IOException(
                    "this server has other access rules than the plan, or "
                            + past.source()
                            + " has another tree. Nothing was changed. If the rules have changed"
                            + " since the plan, make a new plan. "
                            + SEE_MANUAL);
        }
        plan = RefusedException.require(decision, target.location(), past.source());
        tree = NewTree.of(past, plan);
        kept.ifPresent(own -> own.writeTo(past.tree()));
        id.writeTo(past.tree());
        rules = tree.replacing(present);
        Point end = past.point();
        discarded =
                target.laterWrites(
                        facts,
                        end.zxid(),
                        zxid -> zxid == end.zxid() ? end.timeMillis() : source.timeOf(zxid));
    }

    /** Another moment would not be that of the plan, and another source cannot help an old plan. */
    private IOException withoutTreeOfPlan(
            MissingMomentException e, Moment moment, EpochChoice choice) throws IOException {
        Decision decision =
                Rules.decide(
                        facts, new Request.NewEpoch(new SourceFacts(moment.value(), 0, 0), choice));
        if (moment.kind() == Moment.Kind.ZXID && decision instanceof Refusal.PlanOutOfDate) {
            RefusedException.require(decision, target.location(), "");
        }
        return new IOException(
                e.problem() + ". Nothing was changed. " + RefusedException.USE_SOURCE_OF_PLAN, e);
    }

    /**
     * The result of an earlier run, if that run has brought the server's own files to this moment.
     * That run has replaced its source, so this method reads the saved copy.
     *
     * @param from the source that the user has named
     */
    public static Optional<TreeRestore> findDone(
            RestoreTool target,
            String from,
            Moment moment,
            EpochChoice choice,
            NewId.Choice ids,
            boolean keepsRules,
            Replay replay)
            throws IOException {
        if (!isOwn(target.location(), from) || !target.facts().data().isUnusedSnapshot()) {
            return Optional.empty();
        }
        Optional<Path> saved = SavedFiles.newest(target.location().dirs());
        if (saved.isEmpty()) {
            return Optional.empty();
        }
        try (Source source = Source.open(saved.get().toString(), saved.get(), null)) {
            TreeRestore again =
                    new TreeRestore(target, source, moment, choice, ids, keepsRules, replay);
            again.done = again.tree.start().zxid() == again.facts.data().lastZxid();
            return Optional.of(again).filter(TreeRestore::isDone);
        } catch (IOException | StorageException anotherRestore) {
            return Optional.empty();
        }
    }

    private static boolean isOwn(DataLocation server, String from) throws IOException {
        if (ObjectStore.isRemote(from) || !Files.exists(Path.of(from))) {
            return false;
        }
        DataDirs dirs = server.dirs();
        for (Path own : List.of(server.place(), dirs.data(), dirs.snapshotFiles())) {
            if (Files.exists(own) && Files.isSameFile(own, Path.of(from))) {
                return true;
            }
        }
        return false;
    }

    public boolean isDone() {
        return done;
    }

    public Clusters clusters() {
        return clusters;
    }

    public NewId id() {
        return id;
    }

    public RuleChange rules() {
        return rules;
    }

    public NewTree tree() {
        return tree;
    }

    /** The end of the data that this restore replaces; empty if there is none. */
    public Optional<LastWrite> replaced() {
        return facts.data().last().filter(_ -> !done);
    }

    /** The transactions of this server that the restored tree lacks. */
    public LaterWrites discarded() {
        return discarded;
    }

    /** Replays the server's data, and compares the trees. It needs little more heap. */
    public ZnodeChanges compareZnodes(Scratch room) throws IOException {
        DataLocation own = target.location();
        Moment end = new Moment(Moment.Kind.ZXID, facts.data().lastZxid());
        // A restored server has no log yet, and its directory would be refused without this.
        Path log = own.isConfigured() ? null : own.dirs().log();
        try (Source source = Source.open(own.place().toString(), log, null);
                SortedTree present =
                        source.sortedTreeAt(end, new Replay(true, _ -> {}, _ -> {}), room).tree()) {
            return ZnodeChanges.between(present, tree.start().tree());
        }
    }

    /** Replaces the server's files. Returns the saved copy of the old ones. */
    public Optional<Path> apply() throws IOException {
        if (done) {
            target.cleanUp();
            return SavedFiles.newest(target.location().dirs());
        }
        return target.install(
                facts,
                install -> {
                    install.tree(tree.start());
                    install.finish(plan);
                },
                _ -> {});
    }
}
