package zabra.peer.replica;

import java.util.Optional;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Link;
import zabra.consensus.zab.ReplicaQuestions;
import zabra.consensus.zab.Zab;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.peer.durable.StepResult;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.port.PeerEvents;
import zabra.storage.OlderSeries;
import zabra.tree.DataTree;

/**
 * Replaces or cuts back the tree and the log, as a leader's history or a restore requires. Replica
 * thread only.
 */
final class StateTransfer {
    private final DataTree tree;
    private final Journal journal;
    private final ServingState serving;
    private final Applier applier;
    private final Sessions sessions;
    private final ReplicaMemory memory;
    private final PeerEvents events;

    /** The snapshot that consensus is deciding on; null at other times. */
    private DataTree received;

    StateTransfer(ReplicaParts parts) {
        this.tree = parts.tree();
        this.journal = parts.ports().journal();
        this.serving = parts.serving();
        this.applier = parts.applier();
        this.sessions = parts.sessions();
        this.memory = parts.memory();
        this.events = parts.ports().events();
    }

    /** Another tree is going to be loaded. This one is unloaded if both would not fit. */
    void expectTree() {
        if (serving.isHolding()) {
            events.took(RareBranch.TREE_REPLACED_WHILE_HOLDING);
        }
        // Watches would miss the changes between the two trees.
        serving.stopHolding("this server gets a snapshot from the leader");
        if (memory.hasRoomForAnotherTree() || tree.isUnloaded() || tree.lastZxid() <= 0) {
            return;
        }
        serving.on(ServingEvent.STOP);
        applier.applyAll();
        applier.unload();
    }

    /**
     * Offers a snapshot to consensus, which compares and installs it during this call, or drops it.
     */
    void offer(Zab zab, Link link, DataTree snapshot) {
        received = snapshot;
        zab.onSnapshotReceived(link, membershipIn(snapshot));
        received = null;
    }

    /** The snapshot that is being offered. */
    DataTree received() {
        if (received == null) {
            throw new IllegalStateException("no snapshot was received");
        }
        return received;
    }

    /** Empty if the ensemble never agreed on a membership. */
    private static Optional<Membership> membershipIn(DataTree snapshot) {
        String text = snapshot.ensemble();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Membership.parse(text));
        } catch (InvalidMembershipException e) {
            // The super user can write anything there, without effect.
            return Optional.empty();
        }
    }

    void install(long zxid, ReplicaQuestions.Comparison comparison, long lastLogged) {
        boolean exact = applier.comparableAfter() <= zxid;
        long shared = comparison.sharedUpTo();
        journal.perform(
                new DurableStep.Install(
                        zxid,
                        received(),
                        exact,
                        comparison.containsOwn(),
                        new OlderSeries.End(shared, shared == lastLogged)));
    }

    void truncate(long zxid, boolean savesCopy) {
        boolean reload = tree.lastZxid() > zxid || tree.isUnloaded();
        if (reload) {
            expectTree();
        }
        boolean dropsWrite = applier.loggedWrites().last() > zxid;
        journal.perform(new DurableStep.Truncate(zxid, reload, savesCopy && dropsWrite));
    }

    void truncated(long zxid, StepResult outcome) {
        if (outcome.done()) {
            applier.truncate(zxid);
        }
        if (outcome.reloaded() != null) {
            replaceTree(outcome.reloaded());
        }
    }

    /** The disk has this tree now. */
    void replaceTree(DataTree other) {
        serving.on(ServingEvent.REPLACE_TREE);
        applier.replace(other);
        sessions.treeReplaced();
    }
}
