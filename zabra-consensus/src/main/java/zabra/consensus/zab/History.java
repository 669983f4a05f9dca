package zabra.consensus.zab;

import java.util.ArrayDeque;
import java.util.Optional;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Roster;
import zabra.consensus.zab.handover.Server;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.MembershipTxn;

/**
 * The history of this server: the end of its log, how much of it is durable and how much is
 * delivered, its two epochs, and the durable steps that are not done yet.
 *
 * <p>Invariants: {@code delivered, durable <= lastLogged}, except while a truncation or a snapshot
 * is in progress; {@code currentEpoch <= acceptedEpoch}. The epochs here are those on disk, so a
 * crash cannot undo anything that was said about them.
 */
final class History implements Server.Log {
    /** One durable step. */
    private sealed interface Step {
        record Accepted(long epoch) implements Step {}

        record Current(long epoch) implements Step {}

        record Truncated(long zxid) implements Step {}

        record Installed(long zxid) implements Step {}

        record Admitted() implements Step {}

        record Reloaded() implements Step {}

        record Forgotten(long acceptedEpoch) implements Step {}
    }

    private final EnsembleEffects effects;
    private final Roster roster;
    private final Window window;
    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    private long lastLogged;
    private long durable;
    private long delivered;
    private long committed;
    private long acceptedEpoch;
    private long currentEpoch;
    private Optional<Abstention> abstention;
    private final Autocreate autocreate;
    private final long snapshotZxid;
    private final Optional<Exclusion> exclusion;

    /** The installed state may contain parts of later transactions. */
    private boolean blurred;

    private boolean disputed;
    private boolean hasForgotten;

    /** The last epoch that this process has led, and the end of its initial history. */
    private long ledEpoch = -1;

    private long ledFrom;

    History(ZabOptions options, ZabState recovered, Roster roster, EnsembleEffects effects) {
        this.effects = effects;
        this.roster = roster;
        lastLogged = recovered.lastLogged();
        durable = lastLogged;
        delivered = recovered.applied();
        acceptedEpoch = recovered.acceptedEpoch();
        currentEpoch = recovered.currentEpoch();
        abstention = recovered.abstention();
        autocreate = recovered.autocreate();
        snapshotZxid = recovered.snapshotZxid();
        exclusion = recovered.exclusion();
        window =
                new Window(
                        lastLogged,
                        options.sync().windowTxns(),
                        options.sync().windowBytes(),
                        options.sync().windowHeapBytesMax());
    }

    /** The last transaction in the log; -1 without any history, not even an empty one. */
    @Override
    public long lastLogged() {
        return lastLogged;
    }

    /**
     * Whether this server may vote with its data. A server that began without data may have had
     * some before, and must not vote until it has the data of the others.
     */
    boolean isVoting() {
        return abstention.isEmpty();
    }

    /** Why this server must copy the state of a leader before it votes. */
    Optional<Abstention> abstention() {
        return abstention;
    }

    /** The exclusion of the last restore, as long as this history is the one that it has left. */
    Optional<Exclusion> exclusion() {
        return exclusion.filter(
                each -> each.own().equals(new HistoryEnd(currentEpoch, lastLogged)));
    }

    /** Whether this server has transactions of its own that a leader could lack. */
    boolean hasData() {
        return isVoting() && lastLogged > 0;
    }

    /** The last transaction in the log that is known to be committed; 0 for none. */
    long committed() {
        long epoch = Zxid.epoch(lastLogged);
        if (epoch == 0) {
            // Only a standalone server writes in epoch 0, and it commits all that it logs.
            return lastLogged;
        }
        long change = roster.current().version();
        boolean logged =
                Zxid.epoch(change) == epoch && Zxid.counter(change) != 0 && change <= lastLogged;
        return logged ? Math.max(committed, change) : committed;
    }

    /**
     * A leader's data differs from this server's, or its history has a gap. Equal zxids prove
     * nothing until a whole state is installed.
     */
    void dispute() {
        disputed = true;
    }

    boolean isDisputed() {
        return disputed;
    }

    /** This server has established its current epoch as the leader. */
    void lead() {
        ledEpoch = currentEpoch;
        ledFrom = lastLogged;
    }

    /**
     * Whether this server proposed all transactions after {@code zxid}, and has neither committed
     * them nor joined another leader since. After a restart it cannot know that.
     */
    boolean hasOnlyOwnProposalsAfter(long zxid) {
        return currentEpoch == ledEpoch
                && Zxid.epoch(lastLogged) == ledEpoch
                && zxid >= Math.max(ledFrom, committed())
                && !disputed;
    }

    /** Delivers the history up to here, which may not be committed, and has it applied now. */
    void applyUpTo(long zxid) {
        deliverEarly(zxid);
        effects.applyDelivered();
    }

    /** The end of the data of a server that has lost its log. It may have begun to copy a state. */
    long remains() {
        return lastLogged < 0 ? snapshotZxid : lastLogged;
    }

    Autocreate autocreate() {
        return autocreate;
    }

    /** Everything up to here survives a crash. */
    @Override
    public long durable() {
        return durable;
    }

    /**
     * Everything up to here is delivered. What was delivered before serving may still be removed.
     */
    @Override
    public long delivered() {
        return delivered;
    }

    @Override
    public long acceptedEpoch() {
        return acceptedEpoch;
    }

    long currentEpoch() {
        return currentEpoch;
    }

    Window window() {
        return window;
    }

    /** Whether all transactions are on disk and all durable steps are done. */
    boolean isSettled() {
        return isDurable() && steps.isEmpty();
    }

    /** Whether a durable step is in progress. */
    @Override
    public boolean hasSteps() {
        return !steps.isEmpty();
    }

    /** Whether all transactions are on disk. */
    @Override
    public boolean isDurable() {
        return durable == lastLogged;
    }

    void append(Proposal proposal) {
        window.add(proposal);
        lastLogged = proposal.zxid();
        if (roster.changes()) {
            String membership = MembershipTxn.text(proposal.txn());
            if (membership != null) {
                roster.logging(Membership.parse(membership));
            }
        }
        effects.append(proposal);
    }

    void durable(long zxid) {
        if (zxid > lastLogged) {
            throw new IllegalStateException(
                    "durable " + Zxid.toString(zxid) + " after " + Zxid.toString(lastLogged));
        }
        if (zxid > durable) {
            durable = zxid;
            trim();
        }
    }

    private void trim() {
        window.trim(Math.min(durable, delivered));
    }

    /**
     * Delivers transactions that another leader may still remove. This server does not serve
     * clients.
     */
    void deliverEarly(long zxid) {
        if (advances(zxid)) {
            delivered = zxid;
            effects.deliverEarly(zxid);
            trim();
        }
    }

    /** Delivers committed transactions before this server serves. */
    void deliver(long zxid) {
        if (advances(zxid)) {
            delivered = zxid;
            effects.deliver(zxid);
            trim();
        }
    }

    /** Delivers this committed transaction, and all before it. */
    void commit(long zxid) {
        deliver(zxid);
        // ZooKeeper may name a state by the start of an epoch, which is not a transaction.
        if (Zxid.counter(zxid) != 0) {
            committed = Math.max(committed, zxid);
        }
        roster.committed(zxid);
    }

    private boolean advances(long zxid) {
        if (zxid > lastLogged) {
            throw new IllegalStateException(
                    "delivered " + Zxid.toString(zxid) + " after " + Zxid.toString(lastLogged));
        }
        return zxid > delivered;
    }

    /** A transaction that is known to be committed must never be removed. */
    private void checkNotCommitted(String what, long zxid) {
        if (zxid < committed) {
            throw new IllegalStateException(
                    what
                            + " "
                            + Zxid.toString(zxid)
                            + " would remove committed transactions, up to "
                            + Zxid.toString(committed));
        }
    }

    // ---- durable steps

    @Override
    public void storeAcceptedEpoch(long epoch) {
        if (epoch <= acceptedEpoch) {
            throw new IllegalStateException("accept " + epoch + " after " + acceptedEpoch);
        }
        steps.add(new Step.Accepted(epoch));
        effects.storeAcceptedEpoch(epoch);
    }

    void acceptedEpochStored(long epoch) {
        report(new Step.Accepted(epoch));
        acceptedEpoch = epoch;
    }

    void storeCurrentEpoch(long epoch) {
        if (epoch < currentEpoch || epoch > acceptedEpoch) {
            throw new IllegalStateException(
                    "current epoch " + epoch + " outside " + currentEpoch + ".." + acceptedEpoch);
        }
        steps.add(new Step.Current(epoch));
        effects.storeCurrentEpoch(epoch);
    }

    void currentEpochStored(long epoch) {
        report(new Step.Current(epoch));
        currentEpoch = epoch;
    }

    void truncate(long zxid) {
        checkNotCommitted("truncation to", zxid);
        steps.add(new Step.Truncated(zxid));
        // A leader between the two epochs may have committed them.
        boolean neverCommitted = hasOnlyOwnProposalsAfter(zxid) && acceptedEpoch == ledEpoch + 1;
        effects.truncate(zxid, !neverCommitted);
    }

    void truncated(boolean done) {
        if (!(steps.poll() instanceof Step.Truncated(long zxid))) {
            throw new IllegalStateException("a truncation without a request");
        }
        if (done) {
            lastLogged = zxid;
            durable = zxid;
            delivered = Math.min(delivered, zxid);
            window.truncate(zxid);
            roster.truncated(zxid);
        }
    }

    /**
     * @param exact whether the state contains nothing of later transactions
     * @param comparison how the state relates to this history
     */
    void install(Link link, long zxid, boolean exact, ReplicaQuestions.Comparison comparison) {
        checkNotCommitted("a snapshot of", zxid);
        blurred = !exact;
        effects.comparableAfter(exact ? zxid : Long.MAX_VALUE);
        steps.add(new Step.Installed(zxid));
        effects.installSnapshot(link, zxid, comparison, lastLogged);
    }

    void installed(long zxid) {
        report(new Step.Installed(zxid));
        replacedBy(zxid);
    }

    private void replacedBy(long zxid) {
        disputed = false;
        lastLogged = zxid;
        durable = zxid;
        delivered = zxid;
        window.reset(zxid);
    }

    /**
     * The leader made this server serve. So a state that it sent contains nothing after {@code
     * zxid}.
     */
    void clearAfter(long zxid) {
        if (blurred) {
            blurred = false;
            effects.comparableAfter(zxid);
        }
    }

    /** This server may vote from now on with its data, even if it has none. */
    void admit() {
        steps.add(new Step.Admitted());
        effects.admit();
    }

    /**
     * @param found the end of the own files, if no leader's state has replaced them
     */
    void admitted(long found) {
        report(new Step.Admitted());
        abstention = Optional.empty();
        if (lastLogged < 0) {
            lastLogged = found;
            durable = found;
            delivered = found;
            window.reset(found);
            roster.truncated(found);
        }
    }

    /** Only once: this server would otherwise copy and drop a leader's empty tree in a loop. */
    boolean mayForget() {
        return currentEpoch > 0 && !hasForgotten && exclusion().isEmpty();
    }

    /** Drops the history and its epochs. This server then counts as empty. */
    void forget() {
        hasForgotten = true;
        // The accepted epoch stays at that of the members, so that their next version is higher.
        long epoch = Zxid.epoch(roster.current().version());
        roster.truncated(0);
        steps.add(new Step.Forgotten(epoch));
        effects.forget(epoch);
    }

    void forgotten() {
        if (!(steps.poll() instanceof Step.Forgotten(long epoch))) {
            throw new IllegalStateException("forgotten without a request");
        }
        abstention = Optional.of(Abstention.EMPTY);
        acceptedEpoch = epoch;
        currentEpoch = 0;
        ledEpoch = -1;
        committed = 0;
        replacedBy(0);
    }

    /** No state came in the place of the one that was unloaded. */
    void reload() {
        steps.add(new Step.Reloaded());
        effects.reload(lastLogged);
    }

    /** As after a restart, the state has all transactions of the log. */
    void reloaded() {
        report(new Step.Reloaded());
        delivered = lastLogged;
    }

    private void report(Step step) {
        Step asked = steps.poll();
        if (!step.equals(asked)) {
            throw new IllegalStateException("done " + step + ", asked " + asked);
        }
    }
}
