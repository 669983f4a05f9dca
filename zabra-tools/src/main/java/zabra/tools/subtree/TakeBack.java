package zabra.tools.subtree;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import zabra.admin.export.Node;
import zabra.client.ZabraClient;
import zabra.protocol.Paths;
import zabra.tools.connect.Credential;
import zabra.tools.history.Mistake;
import zabra.tools.history.SortedChanges;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tools.text.TreeOrder;

/**
 * Takes back the changes of a mistake, and keeps those of other sessions. It reads three streams in
 * tree order: the tree before the mistake, the changes since then, and the live subtree.
 */
public final class TakeBack implements PastMerge {
    /**
     * What the files say.
     *
     * @param tree directly before the mistake
     * @param changes from the mistake on
     * @param files may have got more changes when the plan is applied
     * @param hasChosenEnd whether the user has said where the mistake ends
     */
    public record Past(
            String root,
            Mistake mistake,
            SortedTree tree,
            SortedChanges changes,
            Source files,
            boolean hasChosenEnd) {}

    private final ZabraClient client;
    private final List<Credential> logins;
    private final Past past;
    private final MergeRules rules;
    private final Consumer<String> progress;
    private final ShownSteps shown = new ShownSteps();
    private Leftovers leftovers = new Leftovers();

    public TakeBack(
            ZabraClient client,
            List<Credential> logins,
            Past past,
            MergeRules rules,
            Consumer<String> progress) {
        this.client = client;
        this.logins = logins;
        this.past = past;
        this.rules = rules;
        this.progress = progress;
    }

    @Override
    public void plan(Plan plan) throws IOException, InterruptedException {
        FilesEnd end = new FilesEnd(past);
        Rights rights = Rights.of(client, logins);
        Trial trial = new Trial(client, rights, shown.record(plan));
        steps(rights, trial, end::compare);
        end.warnings().forEach(plan::warn);
        trial.finish();
    }

    @Override
    public void apply(Consumer<String> warnings) throws IOException, InterruptedException {
        // Somebody else may have undone it meanwhile, and consumers may have taken its entries.
        client.sync(past.root()).await();
        Optional<String> gap = past.changes().loadNewer(past.files(), progress);
        if (gap.isPresent()) {
            throw new IOException(gap.get() + ". Nothing was changed. Run the command again");
        }
        StepWriter writer = new StepWriter(client, progress, warnings);
        if (!rules.overwrite()) {
            writer.skipExisting(path -> leftovers.add(Leftovers.Reason.JUST_CREATED, path));
        }
        steps(Rights.of(client, logins), shown.guard(writer), (_, _) -> {});
        writer.finish();
    }

    @Override
    public Leftovers leftovers() {
        return leftovers;
    }

    private interface Check {
        void accept(ZnodeHistory history, Node live) throws IOException;
    }

    private void steps(Rights rights, Step.Visitor visitor, Check check)
            throws IOException, InterruptedException {
        leftovers = new Leftovers();
        Reversal reversal = new Reversal(past.mistake(), rules, rights, visitor, leftovers);
        Histories histories = new Histories();
        SequencedMap<String, ZnodeHistory> ancestors = new LinkedHashMap<>();
        ZnodeHistory history = histories.next();
        for (;
                history != null && !Paths.isIn(history.path, past.root());
                history = histories.next()) {
            ancestors.putFirst(history.path, history);
        }
        client.sync(past.root()).await();
        Ancestors.visit(
                client,
                ancestors.values().stream()
                        .map(each -> each.lasting)
                        .filter(Objects::nonNull)
                        .toList(),
                (known, live) -> reversal.enterAncestor(ancestors.get(known.path()), live));
        Nodes liveNodes = new LiveNodes(client, past.root(), "");
        Node live = liveNodes.next();
        for (long count = 1; history != null || live != null; count++) {
            int order =
                    order(history == null ? null : history.path, live == null ? null : live.path());
            if (order <= 0) {
                check.accept(history, order == 0 ? live : null);
            }
            reversal.enter(
                    order <= 0 ? history : new ZnodeHistory(live.path(), null),
                    order >= 0 ? live : null);
            history = order <= 0 ? histories.next() : history;
            live = order >= 0 ? liveNodes.next() : live;
            if (count % 10_000 == 0) {
                progress.accept("Compared " + count + " znodes");
            }
        }
        reversal.finish();
    }

    /** Compares paths. Null is the end of a stream. */
    private static int order(String one, String other) {
        if (one == null || other == null) {
            return one == null ? 1 : -1;
        }
        return TreeOrder.compare(one, other);
    }

    /** Joins the past tree with the changes. */
    private final class Histories {
        private final SortedTree.Cursor znodes = past.tree().read(past.root());
        private final SortedChanges.Cursor changes = past.changes().read();
        private SortedTree.Entry znode = znodes.next();
        private SortedChanges.Entry change = changes.next();

        /** The highest znode around the current path whose name was given out again. */
        private ZnodeHistory reused;

        Histories() throws IOException {}

        ZnodeHistory next() throws IOException {
            while (znode != null || change != null) {
                ZnodeHistory history;
                if (order(
                                znode == null ? null : znode.path(),
                                change == null ? null : change.path())
                        <= 0) {
                    history =
                            new ZnodeHistory(
                                    znode.path(),
                                    Node.of(znode.path(), znode.data(), znode.acl(), znode.stat()));
                    znode = znodes.next();
                } else {
                    history = new ZnodeHistory(change.path(), null);
                }
                boolean isBelowReused = reused != null && Paths.isIn(history.path, reused.path);
                if (isBelowReused) {
                    history.inheritReuse(reused);
                }
                while (change != null && change.path().equals(history.path)) {
                    history.apply(change, past.mistake().selection().includes(change));
                    change = changes.next();
                }
                if (!isBelowReused && history.wasReused()) {
                    reused = history;
                }
                if (!Node.isSystem(history.path)) {
                    return history;
                }
            }
            return null;
        }
    }
}
