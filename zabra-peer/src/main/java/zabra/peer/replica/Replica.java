package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jctools.queues.MpscUnboundedArrayQueue;
import zabra.consensus.Alone;
import zabra.consensus.Consensus;
import zabra.consensus.Effects;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.zab.Census;
import zabra.peer.access.AccessControl;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.peer.durable.StepResult;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.EventGate;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.ReplicaInbox;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.exchange.SharedState;
import zabra.peer.exchange.TreeLock;
import zabra.peer.load.Accounting;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.stats.DigestHistory;
import zabra.peer.stats.ReplicaStats;
import zabra.protocol.quorum.QuorumMessage;
import zabra.tree.DataTree;
import zabra.tree.prepare.MembershipChanges;
import zabra.tree.prepare.PrepareOptions;
import zabra.tree.prepare.Preparer;
import zabra.tree.watch.Watches;

/**
 * The ordered part of a server. It takes requests from its inbox, makes transactions of them or
 * forwards them to the leader, logs the transactions, applies those that are committed, in order,
 * and answers.
 *
 * <p>One thread, the replica thread, calls {@link #work}. Other threads only call {@link #submit},
 * {@link #durable}, {@link #performed}, {@link #execute} and {@link #lastZxid}. While the replica
 * thread sleeps, a thread with new messages may run its work ({@link #help}). Each call of {@code
 * work} does each kind of output once: one flush to the other servers, one log batch, one turn
 * under the write side of the tree lock, one wake-up per lane. So the cost per request falls as the
 * load grows.
 */
public final class Replica implements ReplicaInbox {
    /**
     * Messages taken in one turn. The log thread writes their transactions while the next messages
     * are prepared.
     */
    private static final int INBOX_BATCH_MAX = 256;

    /** With more messages than this, it is better to wake the replica thread. */
    private static final int HELP_MAX = 4;

    /** A helping thread returns to its own work after this many turns. */
    private static final int HELP_TURNS = 4;

    private final DataTree tree;
    private final TreeLock treeLock;
    private final Watches watches;
    private final Consensus consensus;
    private final Journal journal;
    private final Clock clock;
    private final ReplicaOptions options;
    private final PeerEvents events;
    private final Sessions sessions;
    private final SnapshotSchedule snapshots;
    private final ContainerReaper reaper;
    private final Preparer preparer;
    private final Applier applier;
    private final PendingSyncs barriers = new PendingSyncs();
    private final ReplicaStats stats;
    private final ServingState serving;
    private final Requests requests;
    private final ReplicaMemory memory;
    private final LongWork longWork;
    private final Accounting accounting;
    private final AccessControl access;
    private final EventGate eventGate;

    /** Null for a single server. */
    private final ZabAdapter member;

    private final Queue<ReplicaMessage> inbox = new MpscUnboundedArrayQueue<>(4096);

    /** Closed connections whose watches are not removed yet. */
    private final Queue<ClientHandle> closed = new ArrayDeque<>();

    private final ReplicaLock turn = new ReplicaLock();
    private long nextTickMillis;

    /** The time until which the replica thread sleeps, if it does. */
    private long sleepsUntilMillis;

    /** The monotonic clock, read once per batch. */
    private long nowMillis;

    private long nowMicros;

    /** The last transaction on this server's disk. Only the log thread. */
    private long lastDurable;

    private ReplicaHost host = ReplicaHost.NONE;

    /** Null in a member of an ensemble. */
    private final SnapshotRestore restoration;

    /**
     * @param serverId the high byte of session ids
     * @param ensemble null for a single server
     */
    public Replica(
            SharedState shared,
            PeerPorts ports,
            ReplicaStats stats,
            ReplicaOptions options,
            PrepareOptions prepareOptions,
            int serverId,
            Ensemble ensemble) {
        this.options = options;
        this.stats = stats;
        tree = shared.tree();
        treeLock = shared.treeLock();
        watches = shared.watches();
        accounting = shared.accounting();
        access = shared.access();
        eventGate = shared.eventGate();
        journal = ports.journal();
        clock = ports.clock();
        events = ports.events();
        boolean alone = ensemble == null;
        MemberOptions clients = alone ? MemberOptions.DEFAULT : ensemble.clients();
        snapshots = new SnapshotSchedule(ports.snapshots(), options, ports.random());
        ports.snapshots()
                .logRoom()
                .ifPresent(room -> room.wakeReplicaWith(() -> execute(() -> {})));
        sessions = new Sessions(shared, ports, clients, options.tickMillis(), serverId);
        reaper = new ContainerReaper(tree, options.containers(), clock.monotonicMillis());
        preparer =
                new Preparer(
                        tree,
                        sessions,
                        shared.acls(),
                        prepareOptions,
                        events::sequenceNearEnd,
                        alone ? MembershipChanges.NONE : this::changeMembership);
        longWork = new LongWork(shared, ports);
        memory =
                new ReplicaMemory(
                        shared,
                        preparer,
                        sessions,
                        ports,
                        longWork,
                        alone ? null : ensemble.port(),
                        options.tickMillis());
        serving = new ServingState(ports, shared.lease(), options.tickMillis(), ensemble);
        applier =
                new Applier(
                        shared, ports, serving, preparer, sessions, stats, memory, longWork,
                        snapshots);
        ReplicaParts parts =
                new ReplicaParts(
                        shared, ports, serving, preparer, sessions, applier, barriers, memory,
                        longWork, stats);
        if (alone) {
            Alone single = new Alone(tree.lastZxid(), new Execution());
            consensus = single;
            member = null;
            requests = Requests.of(parts, options, single, null);
            restoration = new SnapshotRestore(this, single, parts);
        } else {
            member = new ZabAdapter(this, parts, options, ensemble);
            consensus = member.zab();
            requests = member.requests();
            restoration = null;
        }
        serving.connect(parts, requests);
    }

    private MembershipChanges.Decision changeMembership(
            String joining, String leaving, String members, long version, long zxid) {
        return member.changes()
                .decide(new MembershipRequest(joining, leaving, members), version, zxid);
    }

    // ---- any thread

    @Override
    public void submit(ReplicaMessage message) {
        enqueue(message);
        wake();
    }

    /**
     * Queues a message, and {@linkplain #help helps} if there is little work. The calling thread
     * must hold no lock and have nothing else for the replica.
     *
     * @param amount how many requests, transactions or messages it stands for
     */
    void enqueue(ReplicaMessage message, long amount) {
        enqueue(message);
        if (amount <= HELP_MAX) {
            help();
        } else {
            wake();
        }
    }

    @Override
    public void enqueue(ReplicaMessage message) {
        inbox.offer(message);
    }

    private void wake() {
        if (turn.isFree()) {
            host.wakeUp();
        }
    }

    @Override
    public void help() {
        if (inbox.isEmpty()) {
            return;
        }
        if (inbox.size() > HELP_MAX || !host.mayHelp()) {
            wake();
            return;
        }
        // A thread that has the turn looks into the inbox again when it ends the turn.
        if (turn.take()) {
            try {
                boolean more = true;
                longWork.setHelping(true);
                for (int i = 0; more && i < HELP_TURNS; i++) {
                    more = work();
                    if (longWork.hasDeferred()) {
                        break;
                    }
                }
                longWork.setHelping(false);
                host.helped();
                boolean sooner = clock.monotonicMillis() + planNextTurn() < sleepsUntilMillis;
                turn.end();
                if (more || sooner || !inbox.isEmpty()) {
                    host.wakeUp();
                }
            } catch (RuntimeException | Error e) {
                host.failed(e);
                throw e;
            }
        }
    }

    /** All transactions up to {@code zxid} are on disk. Log thread. */
    public void durable(long zxid) {
        long count = zxid - lastDurable;
        lastDurable = zxid;
        enqueue(new ReplicaMessage.Durable(zxid), count);
    }

    /** A durable step is done. Log thread. */
    public void performed(DurableStep step, StepResult outcome) {
        execute(() -> {
            if (member != null) {
                member.performed(step, outcome);
            } else {
                restoration.performed((DurableStep.Install) step);
            }
        });
    }

    /** Restores snapshots; null in a member of an ensemble. */
    public SnapshotRestore restoration() {
        return restoration;
    }

    /** Runs {@code action} on the replica thread, between two batches. */
    public void execute(Runnable action) {
        submit(new ReplicaMessage.Task(action));
    }

    /**
     * Sets the limits of snapshots, waits and transactions for the requests that come after this
     * call.
     */
    public void change(ReplicaOptions next, int txnBytesMax) {
        execute(() -> {
            snapshots.change(next);
            requests.clients().change(next);
            preparer.setTxnBytesMax(txnBytesMax);
        });
    }

    /** Whether the heap is nearly full, whatever the memory budget says. Any thread. */
    public void setHeapFull(boolean full) {
        memory.setHeapFull(full);
    }

    /**
     * Whether the server has too little memory. If it leads or is a single server, it then refuses
     * writes that would enlarge the tree. Any thread.
     */
    public boolean isFull() {
        return memory.isFull();
    }

    /** Whether a leader or a single server has room for another transaction. */
    public boolean mayPropose() {
        return memory.mayPropose();
    }

    @Override
    public long lastZxid() {
        return applier.lastZxid();
    }

    /** The approximate number of messages in the inbox. */
    public int inboxSize() {
        return inbox.size();
    }

    /** What the server does with requests at the moment. */
    public ServingMode mode() {
        return serving.mode();
    }

    /** The part that belongs to the ensemble; null for a single server. */
    public ZabAdapter member() {
        return member;
    }

    // ---- replica thread

    /** Once, before the first message. */
    public void runBy(ReplicaHost host) {
        this.host = host;
    }

    /**
     * Must be called before the replica thread sleeps; {@link #awake} must follow the sleep.
     *
     * @return how many milliseconds the thread may sleep if no message comes: until the next tick.
     *     0 if it must not sleep, because a message has come in the meantime
     */
    public long maySleep() {
        long millis = planNextTurn();
        sleepsUntilMillis = clock.monotonicMillis() + millis;
        turn.end();
        return !inbox.isEmpty() && turn.take() ? 0 : millis;
    }

    /**
     * Takes the turn again.
     *
     * @return false if another thread is helping. The replica thread must then not work yet, and
     *     try again soon
     */
    public boolean awake() {
        return turn.take();
    }

    /** Returns how many milliseconds the replica thread may sleep. */
    private long planNextTurn() {
        long next = Math.min(Math.min(nextTickMillis, reaper.nextMillis()), memory.nextMillis());
        next = Math.min(next, sessions.nextLocalCloseMillis());
        if (requests.proposer().isPrimary()) {
            next = Math.min(next, sessions.leader().nextCloseMillis());
        }
        long now = clock.monotonicMillis();
        if (member != null) {
            next = member.awaitDeadline(now, Math.min(next, serving.nextMillis()));
        }
        return Math.max(1, next - now);
    }

    /** Adds a lane whose connections this replica answers. */
    public void addLane(Mailbox lane) {
        applier.addLane(lane);
    }

    /**
     * Processes what waits.
     *
     * @return whether there was anything to do
     */
    public boolean work() {
        nowMillis = clock.monotonicMillis();
        boolean tick = nowMillis >= nextTickMillis;
        if (tick) {
            nextTickMillis = nowMillis + Math.min(options.tickMillis(), 1000);
            events.tick(member == null ? Census.NONE : member.zab().census());
        }
        nowMicros = clock.monotonicMicros();
        applier.time(nowMillis, nowMicros);
        requests.clients().time(nowMicros);
        // Read-only mode admits the waiting clients before their time runs out.
        serving.time(nowMillis, nowMicros);
        requests.handshakes().time(nowMillis);
        if (member != null) {
            member.time(nowMillis);
        }
        memory.setPrimary(requests.proposer().isPrimary());
        memory.measure(nowMillis);
        int taken = takeMessages();
        removeWatches();
        boolean primary = requests.proposer().isPrimary();
        if (tick) {
            expire(primary);
        }
        sessions.closeExpiredLocal(nowMillis);
        if (primary) {
            requests.own().writeId();
            sessions.leader().closeExpired(nowMillis, requests.own()::closeSession);
            if (!longWork.isHelping()) {
                OwnWrites own = requests.own();
                reaper.run(
                        nowMillis, clock.wallMillis(), own.roomForDeletes(), own::deleteContainer);
            }
        } else {
            reaper.pass(nowMillis);
        }
        if (member != null) {
            // Proposals are sent before they are on this server's own disk.
            member.flush();
        }
        journal.flush();
        longWork.beginSlice();
        apply(primary);
        memory.reclaim(nowMillis, applier.lanes());
        if (member != null) {
            member.readOn();
        }
        boolean output = applier.postOutput();
        return taken > 0
                || output
                || requests.waiting().canContinue()
                || !closed.isEmpty()
                || reaper.isSearching()
                || longWork.hasDeferred();
    }

    private void expire(boolean primary) {
        long wallMillis = clock.wallMillis();
        access.setTime(wallMillis);
        accounting.expire(nowMillis);
        sessions.expireLocal(nowMillis, requests.handshakes().admitsClients());
        if (primary) {
            sessions.leader().expire(nowMillis, memory.mayPropose());
            requests.own().revertAccess(wallMillis, nowMillis);
        }
    }

    /** Requests for which there is no time left only join those that wait. */
    private int takeMessages() {
        longWork.beginSlice();
        while (requests.waiting().canContinue() && !longWork.defersStep(true)) {
            requests.waiting().processFirst();
        }
        int taken = 0;
        ReplicaMessage message;
        while (taken < INBOX_BATCH_MAX && (message = inbox.poll()) != null) {
            taken++;
            handle(message);
        }
        if (taken > 0) {
            stats.taken(taken);
        }
        return taken;
    }

    private void apply(boolean primary) {
        ServingMode mode = serving.mode();
        applier.run(primary || mode == ServingMode.LEARNER);
        if (mode != ServingMode.IDLE && mode != ServingMode.HOLDING) {
            // A regular snapshot has only committed transactions. Without a quorum, delivered
            // transactions may still be removed, or the log may be being truncated.
            snapshots.consider(tree, journal, nowMillis);
        } else if (mode == ServingMode.HOLDING && snapshots.isAwaited()) {
            // A server that holds its clients applies a leader's history only at the end. That
            // history does not fit on this disk.
            member.applyDelivered();
        }
        snapshots.serveWaitingLog(tree, applier.comparableAfter() <= tree.lastZxid(), nowMillis);
    }

    /** Logs a transaction, and remembers it until it is applied. */
    void append(QuorumMessage.Proposal proposal) {
        journal.append(proposal);
        applier.append(proposal, nowMicros);
    }

    private void handle(ReplicaMessage message) {
        switch (message) {
            case ClientRequest request -> requests.clients().accept(request);
            case ReplicaMessage.Durable(long zxid) -> {
                applier.slowRequests().durable(zxid);
                consensus.durable(zxid);
            }
            case ReplicaMessage.OpenSession open -> requests.handshakes().open(open);
            case ReplicaMessage.Disconnected(ClientHandle connection) -> onDisconnected(connection);
            case ReplicaMessage.Task(Runnable action) -> action.run();
        }
    }

    private void onDisconnected(ClientHandle connection) {
        connection.setGone();
        if (serving.mode() == ServingMode.LEARNER) {
            sessions.reports().addLeaving(connection.sessionId());
        }
        sessions.detach(connection);
        closed.add(connection);
    }

    private void removeWatches() {
        longWork.beginSlice();
        while (!closed.isEmpty() && !longWork.defers(closed.peek())) {
            long stamp = treeLock.readLock();
            try {
                if (watches.removeSome(closed.peek())) {
                    eventGate.remove(closed.remove());
                }
            } finally {
                treeLock.unlockRead(stamp);
            }
        }
        memory.setRemovingWatches(!closed.isEmpty());
    }

    /** Deletes the ephemerals of sessions that the recovered state does not know. */
    public void closeOrphans() {
        requests.own().closeOrphans();
    }

    /**
     * If this server leads, proposes to change who belongs to the ensemble, as a request of {@code
     * reconfig} does. The reason of a refusal is an event.
     *
     * @param joining the lines of servers that join or change; null for none
     * @param leaving the numbers of servers that leave; null for none
     * @param version the version of the membership that is changed
     */
    public void changeMembers(String joining, String leaving, long version) {
        requests.own().changeMembers(joining, leaving, version);
    }

    /**
     * Expires a session now. Returns false if this server does not lead, or has no such session.
     */
    public boolean expireSession(long sessionId) {
        boolean known = requests.proposer().isPrimary() && tree.sessions().containsKey(sessionId);
        if (known) {
            requests.own().closeSession(sessionId);
        }
        return known;
    }

    /** What is measured. */
    public ReplicaStats stats() {
        return stats;
    }

    /** The digests kept for operators. */
    public DigestHistory digests() {
        return applier.digests();
    }

    /** The sessions, for operators. Replica thread only. */
    public Sessions sessions() {
        return sessions;
    }

    /** Does what consensus asks for in a single server. */
    private final class Execution implements Effects {
        @Override
        public void append(QuorumMessage.Proposal proposal) {
            Replica.this.append(proposal);
        }

        @Override
        public void deliver(long zxid) {
            applier.deliver(zxid);
        }

        @Override
        public void reached(long token) {
            barriers.reached(token);
        }
    }
}
