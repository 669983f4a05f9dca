package zabra.simulator.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.limits.Limit;
import zabra.peer.replica.ReplicaOptions;
import zabra.protocol.JuteReader;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.StoredHistory;
import zabra.tree.DataTree;

/** All checks of a simulation, and what they share: the history, and what each server holds. */
public final class Checks {
    private static final String SYNCED = "what was synced comes back";

    private final RuleCounts counts = new RuleCounts();
    private final boolean ensemble;
    private boolean loginRequired;
    private boolean lackedRoomForWatches;
    private final History history;
    private final LastCopyStays lastCopy = new LastCopyStays(counts);
    private final CopiesAreNeeded copies = new CopiesAreNeeded(counts);
    private final HistoryCanBeFound found;
    private final Map<String, Ledger> ledgers = new LinkedHashMap<>();
    private final List<Check> all = new ArrayList<>();

    /** Every transaction that a server ever logged; no server need have it any more. */
    private final Map<Long, Logged> logged = new LinkedHashMap<>();

    private final Map<RareBranch, Long> branches = new EnumMap<>(RareBranch.class);
    private final List<String> linearizable;
    private boolean oneHistory = true;
    private boolean judgesDisks = true;
    private long operations;
    private long largestTreeBytes;

    /**
     * @param previous the transaction before it; 0 for none. It is the same in every log, because
     *     histories that share a transaction are the same up to it.
     */
    private record Logged(long previous, byte[] txn) {}

    /** For servers whose reads are linearizable in {@link ReadsAreLinearizable#SUBTREE}. */
    public Checks(Membership membership, Collection<String> servers, boolean leases) {
        this(membership, servers, leases, List.of(ReadsAreLinearizable.SUBTREE));
    }

    /**
     * @param membership the first of the ensemble; null for a server alone
     * @param servers all servers, also those that may only join later
     * @param leases whether the servers use the fast failover. ZooKeeper's timing does not tell
     *     clients in time
     * @param linearizable the servers' {@code read.linearizable}
     */
    public Checks(
            Membership membership,
            Collection<String> servers,
            boolean leases,
            List<String> linearizable) {
        this.linearizable = linearizable;
        ensemble = membership != null;
        history = new History(all, counts);
        found = new HistoryCanBeFound(history, counts);
        all.add(history.model());
        all.add(new OneTransactionPerRequest(counts));
        all.add(new OldConnectionsEnd(history.model(), counts));
        AccessRulesHold access = new AccessRulesHold(history, counts);
        all.add(new RepliesMatchRequests(history, linearizable, access, counts));
        all.add(access);
        all.add(new RealTimeOrder(counts));
        all.add(new SyncIsFresh(counts));
        all.add(new ReadsAreLinearizable(history, linearizable, counts));
        all.add(new OnlyUnusedZnodesAreReaped(history.model(), counts));
        all.add(new TimeNeverRunsBack(counts));
        all.add(new WatchesFireFirst(history, counts));
        all.add(new EphemeralsEnd(counts));
        all.add(new SequencesAreNew(counts));
        all.add(new DigestsAgree(counts));
        if (ensemble) {
            servers.forEach(this::ledger);
            Electorate electorate = new Electorate(history, membership);
            all.add(electorate);
            all.add(new LogsHaveNoGap(counts));
            all.add(new OneTransactionPerZxid(counts));
            all.add(new EpochsOnlyGrow(counts));
            all.add(new HistoryStays(history, electorate, ledgers, counts));
            all.add(new HonestAcknowledgements(membership, counts));
            all.add(new OneLeaderPerEpoch(counts));
            all.add(new LeadersHoldHistory(history, electorate, ledgers, counts));
            all.add(new OrderedCommits(counts));
            all.add(copies);
        }
        if (ensemble && leases) {
            all.add(new DisconnectedBeforeExpiry(counts));
        }
        all.add(new SessionsLiveAsTold(history.model(), ensemble, leases, counts));
    }

    /** Adds a rule that needs to know more than this package does. */
    public void add(Check check) {
        all.add(check);
    }

    /** Ends a rule that holds only for a part of the run. */
    public void remove(Check check) {
        all.remove(check);
    }

    /** Whether that rule was added, and has not ended. */
    public boolean has(Check check) {
        return all.contains(check);
    }

    /** The subtrees in which the servers must make reads linearizable. */
    public List<String> linearizablePaths() {
        return linearizable;
    }

    public History history() {
        return history;
    }

    /** Each rule counts here when it is checked or excused. */
    public RuleCounts counts() {
        return counts;
    }

    public void took(RareBranch branch) {
        branches.merge(branch, 1L, Long::sum);
    }

    /** How often the servers took each branch. One that they never took is absent. */
    public Map<RareBranch, Long> branches() {
        return branches;
    }

    /** Notes the size of a tree's snapshot, and returns the largest size of the whole run. */
    public long largestTreeBytes(long bytes) {
        largestTreeBytes = Math.max(largestTreeBytes, bytes);
        return largestTreeBytes;
    }

    public LastCopyStays lastCopy() {
        return lastCopy;
    }

    public CopiesAreNeeded copies() {
        return copies;
    }

    /** The last transaction with a digest that is committed and on that server's disk. */
    public Optional<LoggedTxn> lastCommitted(String server) {
        Ledger ledger = ledger(server);
        return ledger.log.headMap(ledger.durable, true).descendingKeySet().stream()
                .map(history::txn)
                .filter(txn -> txn != null && txn.hasDigest())
                .findFirst();
    }

    /**
     * These servers lose their disks, and vote without data. The rules of one history end here.
     * Those about one server, its files and its connections go on.
     */
    public void disksLost(Collection<String> servers) {
        oneHistory = false;
        all.removeIf(check -> !check.outlivesLostDisks());
        servers.forEach(server -> ledgers.put(server, new Ledger(server)));
    }

    /** Ends all rules, so that only a client can find a planted bug. */
    public void judgeNothing() {
        oneHistory = false;
        judgesDisks = false;
        all.clear();
    }

    /** The server gets an empty disk, and does not vote until it has data. All rules go on. */
    public void diskReplaced(String server) {
        mayLoseAllLogs();
        Ledger empty = new Ledger(server);
        empty.damaged = true;
        ledgers.put(server, empty);
    }

    /** A server has purged the transactions up to this zxid, or has deleted them for room. */
    public void purged(long zxid) {
        found.excuseUpTo(zxid);
    }

    /** A fault may cost a server any transaction that was logged so far. */
    public void mayLoseAllLogs() {
        logged.keySet().forEach(found::excuseUpTo);
    }

    /** See {@link HistoryCanBeFound}. All servers have the same state. */
    public void searchLogs(Map<String, StoredHistory> servers) {
        try {
            if (oneHistory) {
                found.check(servers);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Ledger ledger(String server) {
        return ledgers.computeIfAbsent(server, Ledger::new);
    }

    /**
     * The transactions inside a state: some server logged them one by one. A server may come back
     * with a state that all others took back while it was down.
     */
    private NavigableMap<Long, byte[]> upTo(long zxid) {
        NavigableMap<Long, byte[]> state = new TreeMap<>();
        if (!oneHistory) {
            // A zxid may stand for several transactions now, so only the end is known.
            state.put(zxid, new byte[0]);
            return state;
        }
        for (long at = zxid; at != 0; ) {
            Logged txn = logged.get(at);
            if (txn == null) {
                throw new Violation(
                        "a snapshot is of a state that was",
                        "no server ever logged the transaction " + Zxid.toString(at));
            }
            state.put(at, txn.txn());
            at = txn.previous();
        }
        return state;
    }

    // ---- servers

    /**
     * A server has started from its disk.
     *
     * @param base the last transaction of the snapshot it started from, 0 for none
     * @param log the transactions replayed on top
     * @param accepted the epochs in its files, -1 where it has none
     */
    public void recovered(
            String server, long base, NavigableMap<Long, byte[]> log, long accepted, long current) {
        all.forEach(check -> check.started(server));
        Ledger ledger = ledger(server);
        long last = log.isEmpty() ? base : log.lastKey();
        if (judgesDisks) {
            expectSynced(server, base, log, last);
        }
        if (accepted >= 0) {
            all.forEach(check -> check.epochs(ledger, accepted, current));
        }
        NavigableMap<Long, byte[]> before = upTo(base);
        ledger.log.clear();
        ledger.log.putAll(before);
        ledger.log.putAll(log);
        ledger.shown = base;
        ledger.damaged = false;
        ledger.durable = last;
        ledger.acceptedEpoch = accepted;
        ledger.currentEpoch = current;
        all.forEach(check -> check.changed(ledger));
    }

    private void expectSynced(String server, long base, NavigableMap<Long, byte[]> log, long last) {
        Ledger ledger = ledger(server);
        counts.checked(SYNCED);
        for (long zxid : ledger.log.headMap(ledger.durable, true).keySet()) {
            if (zxid > base && !log.containsKey(zxid)) {
                throw new Violation(
                        SYNCED,
                        "%s recovered %s without %s"
                                .formatted(server, Zxid.toString(last), Zxid.toString(zxid)));
            }
        }
        if (last < ledger.durable || (!ensemble && oneHistory && last < history.last())) {
            throw new Violation(
                    SYNCED,
                    "%s recovered %s, it had %s, and history is at %s"
                            .formatted(
                                    server,
                                    Zxid.toString(last),
                                    Zxid.toString(ledger.durable),
                                    Zxid.toString(history.last())));
        }
    }

    /** A server has started without its damaged data. It must still know its epochs. */
    public void damaged(String server, long accepted, long current) {
        all.forEach(check -> check.started(server));
        Ledger ledger = ledger(server);
        mayLoseAllLogs();
        ledger.damaged = true;
        ledger.log.clear();
        ledger.shown = 0;
        ledger.durable = 0;
        epochs(server, accepted, current);
    }

    /** That server has lost its log, and has loaded its snapshot. */
    public void wentOnFrom(String server, long zxid) {
        Ledger ledger = ledger(server);
        ledger.log.putAll(upTo(zxid));
        ledger.shown = zxid;
        ledger.durable = zxid;
    }

    /** That server votes again, so all rules hold for it. */
    public void admitted(String server) {
        Ledger ledger = ledger(server);
        if (ledger.currentEpoch <= 0) {
            all.forEach(Check::beginsEmpty);
        }
        ledger.damaged = false;
        all.forEach(check -> check.changed(ledger));
    }

    public void appending(String server, long zxid, byte[] txn) {
        Ledger ledger = ledger(server);
        all.forEach(check -> check.appending(ledger, zxid, txn));
        logged.putIfAbsent(zxid, new Logged(ledger.last(), txn));
        ledger.log.put(zxid, txn);
    }

    /** All that was appended up to {@code zxid} is on the disk itself. */
    public void synced(String server, long zxid) {
        Ledger ledger = ledger(server);
        ledger.durable = Math.max(ledger.durable, zxid);
    }

    public void epochs(String server, long accepted, long current) {
        Ledger ledger = ledger(server);
        all.forEach(check -> check.epochs(ledger, accepted, current));
        ledger.acceptedEpoch = accepted;
        ledger.currentEpoch = current;
        all.forEach(check -> check.changed(ledger));
    }

    /** A step begins that takes back what follows {@code zxid}; it may stop anywhere. */
    public void cutting(String server, long zxid) {
        Ledger ledger = ledger(server);
        all.forEach(check -> check.cutting(ledger, zxid));
        ledger.durableBeforeCut = ledger.durable;
        ledger.durable = Math.min(ledger.durable, zxid);
    }

    /** The step changed nothing. */
    public void notCut(String server) {
        Ledger ledger = ledger(server);
        ledger.durable = ledger.durableBeforeCut;
    }

    public void truncated(String server, long zxid, boolean savedCopy) {
        Ledger ledger = ledger(server);
        all.forEach(
                check -> check.replaced(ledger, ledger.log.headMap(zxid, true), false, savedCopy));
        ledger.after(zxid).clear();
        if (!ledger.holds(zxid)) {
            ledger.log.putAll(upTo(zxid));
        }
        ledger.shown = Math.min(ledger.shown, zxid);
        all.forEach(check -> check.changed(ledger));
    }

    public void installed(String server, long zxid, boolean savedCopy) {
        Ledger ledger = ledger(server);
        NavigableMap<Long, byte[]> state = upTo(zxid);
        all.forEach(check -> check.replaced(ledger, state, true, savedCopy));
        ledger.log.clear();
        ledger.log.putAll(state);
        ledger.shown = zxid;
        ledger.durable = zxid;
        all.forEach(check -> check.changed(ledger));
    }

    public void sent(String server, String to, String connection, QuorumMessage message) {
        Ledger ledger = ledger(server);
        all.forEach(check -> check.sent(ledger, to, connection, message));
    }

    public void serving(String server, boolean leads, long epoch) {
        Ledger ledger = ledger(server);
        all.forEach(check -> check.serving(ledger, leads, epoch));
    }

    /** The server shows clients its state, which is that of {@code zxid}. */
    public void shows(String server, long zxid, DataTree tree) {
        if (!oneHistory) {
            return;
        }
        Ledger ledger = ledger(server);
        long after = Math.min(Math.min(ledger.shown, history.last()), zxid);
        history.extend(server, after, zxid, ledger.log.subMap(after, false, zxid, true));
        ledger.shown = zxid;
        all.forEach(check -> check.applied(server, zxid, tree));
    }

    public void treeFull() {
        all.forEach(Check::treeFull);
    }

    public void configured(ReplicaOptions options) {
        all.forEach(check -> check.configured(options));
    }

    /** See {@link RefusedMultis#errorOf}. */
    public int errorOf(Operation operation, ReplyHeader header, JuteReader body, long earlierZxid) {
        return RefusedMultis.errorOf(
                operation,
                header,
                body,
                header.zxid() > earlierZxid ? history().txn(header.zxid()) : null);
    }

    /** Whether the refusal of this write is a committed transaction. */
    public boolean isRefusedInHistory(Operation write) {
        LoggedTxn logged = history().txn(write.zxid());
        return logged != null
                && logged.sessionId() == write.session().id()
                && logged.cxid() == write.xid()
                && logged.txn().equals(new Txn.Failed(write.error()));
    }

    public void limitReached(Limit limit) {
        lackedRoomForWatches |= limit == Limit.WATCHER;
        all.forEach(check -> check.limitReached(limit));
    }

    public void digestDiffers(String server, long zxid, long expected, long actual) {
        all.forEach(check -> check.digestDiffers(server, zxid, expected, actual));
    }

    public void settled(String server, DataTree tree) {
        all.forEach(check -> check.settled(server, tree));
    }

    /** Whether the history ends with access rules on trial. */
    public boolean hasRulesOnTrial() {
        return history.model().rules(history.last()).isOnTrial();
    }

    /** See {@link Check#undisturbed}. */
    public void undisturbed(long sinceMicros) {
        all.forEach(check -> check.undisturbed(sinceMicros));
    }

    // ---- clients

    public void connecting(Connection connection) {
        Session session = connection.session();
        if (loginRequired || (lackedRoomForWatches && session != null && session.lostRestore())) {
            connection.setMovesLater();
        }
        all.forEach(check -> check.connecting(connection));
    }

    /** Servers that start from now on serve only clients that have logged in. */
    public void requireLogin() {
        loginRequired = true;
    }

    public boolean isLoginRequired() {
        return loginRequired;
    }

    public void connected(Connection connection) {
        all.forEach(check -> check.connected(connection));
    }

    public void refused(Connection connection) {
        all.forEach(check -> check.refused(connection));
    }

    public void disconnected(Connection connection, String why) {
        all.forEach(check -> check.disconnected(connection, why));
    }

    public void invoked(Operation operation) {
        operation.setNumber(++operations);
        all.forEach(check -> check.invoked(operation));
    }

    public void heard(Connection connection, long zxid) {
        all.forEach(check -> check.heard(connection, zxid));
    }

    public void completed(Operation operation) {
        all.forEach(check -> check.completed(operation));
    }

    public void answered(Connection connection, long sentMicros) {
        all.forEach(check -> check.answered(connection, sentMicros));
    }

    public void event(Connection connection, String path, int type, long zxid) {
        all.forEach(check -> check.event(connection, path, type, zxid));
    }
}
