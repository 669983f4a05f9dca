package zabra.simulator.operator;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Zxid;
import zabra.recovery.Decision;
import zabra.recovery.Facts;
import zabra.recovery.Install;
import zabra.recovery.LaterWrites;
import zabra.recovery.NewId;
import zabra.recovery.NewStart;
import zabra.recovery.Plan;
import zabra.recovery.Request;
import zabra.recovery.Rules;
import zabra.recovery.SourceFacts;
import zabra.recovery.StoredData;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.StoredTree;
import zabra.storage.Disk;
import zabra.storage.RestoreMark;
import zabra.storage.SimulatedDisk;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;

/**
 * Runs commands on one machine, with the shipped {@link Rules} and {@link Install}. The exchange of
 * the directories is one step here. The crash tests of the commands cover its parts.
 */
final class Terminal {
    private static final String COUNTS = "a plan counts what it discards";

    private final RuleCounts counts;
    private final Machine machine;
    private final OnlyPlannedLosses rule;
    private final Map<String, SimulatedDisk> savedCopies = new LinkedHashMap<>();
    private int lastCopy;
    private @Nullable Command lastCommand;

    /** The saved copy that the last restore has named. */
    private String wayBack = RestoreMark.NOTHING;

    /** The writes that the server had when a command last emptied it. */
    private Set<String> givenUp = Set.of();

    /** The writes in the tree of the last restore. */
    private Set<String> restoredWrites = Set.of();

    Terminal(Machine machine, OnlyPlannedLosses rule, RuleCounts counts) {
        this.counts = counts;
        this.machine = machine;
        this.rule = rule;
    }

    Machine machine() {
        return machine;
    }

    /** Empty if the server has no transaction. */
    Optional<Archive> backup() throws IOException {
        return backup(machine.disk(), machine.logDisk());
    }

    private static Optional<Archive> backup(Disk snapshots, Disk logs) throws IOException {
        try {
            return Optional.of(new Archive(snapshots, logs))
                    .filter(archive -> archive.lastZxid() > 0);
        } catch (StorageException noData) {
            return Optional.empty();
        }
    }

    /** The last command that has replaced the server's files, without {@code --replace}. */
    Optional<Command> lastCommand() {
        return Optional.ofNullable(lastCommand);
    }

    /** Whether the server has logged a transaction since the last command. */
    boolean hasServedSinceCommand() throws IOException {
        StoredData data = data();
        return data.exclusion().filter(each -> each.own().zxid() != data.lastZxid()).isPresent();
    }

    /** The saved copy from before the last restore; empty if the server has none. */
    Optional<Archive> lastWayBack() throws IOException {
        SimulatedDisk copy = savedCopies.get(wayBack);
        return copy == null ? Optional.empty() : backup(copy, copy);
    }

    /** Whether the server can go back from that restore to its own data, or has done so. */
    boolean hasDataFromBefore(long zxid) throws IOException {
        StoredData data = data();
        Optional<RestoreMark> mark = data.mark().filter(each -> each.zxid() == zxid);
        return mark.isPresent()
                && (mark.get().isUndone() ? data.hasSnapshot() : savedCopy(data).isPresent());
    }

    /** The writes in the server's files. */
    Set<String> writes() throws IOException {
        return Writers.in(StoredTree.in(machine.disk(), machine.logDisk()));
    }

    void loseDisk() throws IOException {
        rule.discarded(writes(), Set.of());
        machine.replaceDisk();
        savedCopies.clear();
        lastCommand = null;
    }

    void deleteSavedCopies() {
        savedCopies.clear();
    }

    StoredData data() throws IOException {
        return StoredData.read(machine.disk(), machine.logDisk());
    }

    /** What the command would do. */
    Decision decide(Command command) throws IOException {
        StoredData data = data();
        Optional<SimulatedDisk> saved = savedCopy(data);
        Request request =
                switch (command) {
                    case Command.Exact(Archive archive) -> new Request.Exact(archive.lastZxid());
                    case Command.NewEpoch restore -> {
                        DataTree tree = restore.archive().treeAt(restore.moment());
                        SourceFacts source = restore.archive().facts(tree);
                        yield new Request.NewEpoch(
                                newId(restore.planned(), tree).addTo(source), restore.epoch());
                    }
                    case Command.Back(long zxid, _, boolean mayEmpty) ->
                            new Request.Back(
                                    OptionalLong.of(zxid),
                                    saved.isEmpty()
                                            ? Optional.empty()
                                            : Optional.of(
                                                    StoredData.read(saved.get(), saved.get())),
                                    mayEmpty);
                    case Command.Rescue() -> new Request.Rescue(ownFacts(), 0);
                };
        return Rules.decide(new Facts(data, saved.isPresent(), nextCopy()), request);
    }

    long ensembleId() throws IOException {
        return EnsembleId.named(StoredTree.in(machine.disk(), machine.logDisk()));
    }

    private NewId newId(Optional<NewId> planned, DataTree source) throws IOException {
        return planned.isPresent()
                ? planned.get()
                : NewId.withoutPlan(EnsembleId.named(source), ensembleId());
    }

    private SourceFacts ownFacts() throws IOException {
        DataTree tree = StoredTree.in(machine.disk(), machine.logDisk());
        long accepted = new StoredHistory(machine.disk(), machine.logDisk()).acceptedEpoch();
        return new SourceFacts(
                tree.lastZxid(), tree.digest(), Math.max(accepted, Zxid.epoch(tree.lastZxid())));
    }

    private Optional<SimulatedDisk> savedCopy(StoredData data) {
        return data.mark().map(RestoreMark::saved).map(savedCopies::get);
    }

    private String nextCopy() {
        return "saved-" + (lastCopy + 1);
    }

    /** Replaces the files of the stopped server. */
    void apply(Command command, Plan plan) throws IOException {
        DataTree before = StoredTree.in(machine.disk(), machine.logDisk());
        SimulatedDisk snapshots = new SimulatedDisk(machine.name());
        SimulatedDisk logs =
                machine.disk() == machine.logDisk()
                        ? snapshots
                        : new SimulatedDisk(machine.name() + "-log");
        Install install = new Install(snapshots, logs);
        writeContent(command, plan, install);
        install.finish(plan);
        if (snapshots.hasUnsynced("") || logs.hasUnsynced("")) {
            throw new Violation("a command writes durably", machine.name() + ": " + command);
        }
        Set<String> after = Writers.in(StoredTree.in(snapshots, logs));
        rule.discarded(Writers.in(before), after);
        checkCount(command, Writers.in(before), after);
        if (command instanceof Command.Exact
                || (command instanceof Command.Back back && back.ofExact())) {
            rule.mayLose(Writers.in(before), after);
            rule.mayLose(givenUp, after);
        }
        givenUp = plan.content() instanceof Plan.Content.Empty ? Writers.in(before) : Set.of();
        if (!(command instanceof Command.Back)) {
            rule.restored(after);
            restoredWrites = after;
            wayBack = plan.mark().map(RestoreMark::saved).orElse(RestoreMark.NOTHING);
        }
        lastCommand =
                command instanceof Command.Back(long zxid, boolean ofExact, _)
                        ? new Command.Back(zxid, ofExact, false)
                        : command;
        save();
        machine.replaceFiles(snapshots, logs);
    }

    private void writeContent(Command command, Plan plan, Install install) throws IOException {
        switch (plan.content()) {
            case Plan.Content.Archive() -> {
                ((Command.Exact) command).archive().unpack(install.snapshots(), install.logs());
                DataTree tree = StoredTree.in(install.snapshots(), install.logs());
                if (newId(Optional.empty(), tree) instanceof NewId.Proposed id) {
                    install.archiveWithId(tree, id);
                }
            }
            case Plan.Content.Tree content when command instanceof Command.NewEpoch restore -> {
                NewStart start = NewStart.of(restore.archive().treeAt(restore.moment()), content);
                newId(restore.planned(), start.tree()).writeTo(start.tree());
                install.tree(start);
            }
            case Plan.Content.Tree content -> {
                NewStart start =
                        NewStart.of(StoredTree.in(machine.disk(), machine.logDisk()), content);
                install.tree(start);
                install.members(Install.onlyVoter(start, machine.self()));
            }
            case Plan.Content.SavedFiles() -> install.savedFiles(savedCopy(data()).orElseThrow());
            case Plan.Content.SavedTree content -> {
                Disk saved = savedCopy(data()).orElseThrow();
                install.tree(NewStart.of(StoredTree.in(saved, saved), content));
            }
            case Plan.Content.Empty() -> {}
        }
    }

    /** The number of transactions that a command prints must not hide a write. */
    private void checkCount(Command command, Set<String> before, Set<String> after)
            throws IOException {
        StoredHistory files = new StoredHistory(machine.disk(), machine.logDisk());
        long last = data().lastZxid();
        LaterWrites said =
                switch (command) {
                    case Command.Exact(Archive archive) ->
                            LaterWrites.in(files, last, archive.lastZxid(), archive::timeOf);
                    case Command.NewEpoch(Archive archive, long moment, _, _) ->
                            LaterWrites.in(files, last, moment, archive::timeOf);
                    case Command.Back back -> LaterWrites.in(files, back.zxid());
                    case Command.Rescue() -> LaterWrites.in(files, last);
                };
        // Going back also removes the restored znodes, and says so.
        Set<String> kept = command instanceof Command.Back ? restoredWrites : Set.of();
        long lost =
                before.stream()
                        .filter(each -> !after.contains(each) && !kept.contains(each))
                        .count();
        boolean emptied = command instanceof Command.Back back && back.mayEmpty();
        if (counts.checkUnless(emptied || !said.isComplete(), COUNTS) && said.count() < lost) {
            throw new Violation(COUNTS, machine.name() + ": " + said + " of " + lost);
        }
    }

    private void save() throws IOException {
        savedCopies.put(
                nextCopy(), StoredTrees.copy(nextCopy(), machine.disk(), machine.logDisk()));
        lastCopy++;
    }
}
