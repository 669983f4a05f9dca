package zabra.simulator.machine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.ZabState;
import zabra.peer.Peer;
import zabra.peer.durable.DataWriters;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.DurableSteps;
import zabra.peer.durable.Journal;
import zabra.peer.durable.ServerDisks;
import zabra.peer.durable.StartOutcome;
import zabra.peer.durable.StepResult;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.LiveMembership;
import zabra.peer.ensemble.MemberView;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.Limit;
import zabra.peer.limits.Wait;
import zabra.peer.network.DiskSyncStorage;
import zabra.peer.network.NetworkOptions;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.replica.Replica;
import zabra.peer.replica.ReplicaHost;
import zabra.peer.replica.ZabAdapter;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Permissions;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;
import zabra.simulator.world.VirtualTime;
import zabra.storage.HistoryLocator;
import zabra.storage.Snapshots;
import zabra.tree.ChunkLayout;
import zabra.tree.DataTree;
import zabra.tree.acl.Acls;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IpAuthProvider;

/**
 * A server's memory: the production peer, recovered from a disk, with threads that are events. One
 * incarnation.
 */
final class ServerProcess {
    /** So small that the few znodes of a simulation move from chunk to chunk. */
    private static final ChunkLayout CHUNKS = new ChunkLayout(1 << 10, 8);

    private static final int ZNODE_BYTES_MAX = 4 << 20;

    private final Machine machine;
    private final String name;
    private final Incarnation life;
    private final VirtualTime time;
    private final Dice dice;
    private final Checks checks;
    private final Tampering tampering;
    private final long treeSeed;
    private final DataTree tree;
    private final Peer peer;
    private final SimulatedConnections connections;
    private final Processor processor;
    private final SimulatedThread replicaThread;
    private final List<SimulatedLane> lanes = new ArrayList<>();
    private final ServerDisks disks;
    private final SimulatedStorageThreads storageThreads;
    private SimulatedSnapshots saving;
    private final boolean alone;

    /** Null for a server alone. */
    private final LiveMembership membership;

    /** All there ever were. */
    private final List<SimulatedTransport> clients = new ArrayList<>();

    private final Notices notices = new Notices();

    private boolean serving;
    private long shown = -1;
    private long durable;
    private boolean turnDue;
    private long busyUntilMicros;
    private long timerMicros = Long.MAX_VALUE;

    /** When the replica last got room to propose; {@code Long.MAX_VALUE} while it has none. */
    private long roomSinceMicros;

    /** Recovers; runs when this returns. */
    ServerProcess(
            Machine machine, Incarnation life, Fuse fuse, Network network, Tampering tampering)
            throws IOException {
        this.machine = machine;
        this.name = machine.name();
        this.life = life;
        this.time = machine.time();
        this.dice = machine.dice().named(life.name());
        this.checks = machine.checks();
        this.tampering = tampering;
        this.treeSeed = dice.nextLong();
        MachineOptions.Place place = machine.place();
        alone = place.membership() == null;
        processor = machine.processor();
        replicaThread = processor.thread(ServerThread.REPLICA);
        disks =
                new ServerDisks(machine.disk(), machine.logDisk())
                        .map(disk -> tampering.disk(fuse.on(disk)));
        storageThreads =
                new SimulatedStorageThreads(
                        machine, dice.named("writer"), task -> saving.execute(task));
        SimulatedStart start = new SimulatedStart(machine, this::newTree);
        DataWriters files = new DataWriters(disks, machine.startOptions(), start, storageThreads);
        Snapshots snapshots = files.snapshots();
        saving = new SimulatedSnapshots(machine, snapshots, dice);
        StartOutcome.Starts found =
                tampering.started(start.run(files, loaded -> saving.save(loaded.image())), files);
        tree = found.tree();
        durable = found.recovered().lastZxid();
        if (tampering.savesWhatItFinds() && durable >= 0) {
            snapshots.write(tree.image());
        }
        Memberships memberships = alone ? null : found.member().orElseThrow().memberships();
        membership =
                alone ? null : new LiveMembership(place.self(), memberships.current(), memberships);
        Journal journal = journal(files, fuse);
        ServerSettings settings = machine.settings(alone ? null : memberships.current());
        connections = connections(snapshots, network, settings.network());
        Ensemble ensemble = alone ? null : ensemble(settings, found.member().orElseThrow().state());
        peer = peer(settings, ensemble, journal);
        processor.lanes().forEach(thread -> lanes.add(new SimulatedLane(peer, thread, dice)));
        peer.replica().runBy(new Host());
        if (alone) {

            peer.replica().execute(peer.replica()::closeOrphans);
            show();
        } else {
            connections.open(tampering.inbox(place.sid(), peer.ensemble()));
        }
        if (durable < 0) {
            member().singleServers(Set.of());
        }
        noteSettings(settings);
        network.listen(life, name + ":client", this::accept);
        wake();
    }

    private SimulatedConnections connections(
            Snapshots snapshots, Network network, NetworkOptions options) {
        return new SimulatedConnections(
                machine,
                life,
                network,
                options,
                dice,
                new DiskSyncStorage(
                        disks.snapshots(),
                        disks.logs(),
                        snapshots,
                        HistoryLocator.SNAPSHOT_SIZE_FACTOR,
                        tree::snapshotBytes,
                        () -> durable,
                        this::newTree,
                        ZNODE_BYTES_MAX),
                storageThreads::write,
                alone ? null : membership::everybody);
    }

    private Ensemble ensemble(ServerSettings settings, ZabState state) {
        return new Ensemble(
                settings.zab(),
                state,
                tampering.port(machine.sid(), connections.port()),
                settings.member(),
                machine.needsId());
    }

    private Peer peer(ServerSettings settings, Ensemble ensemble, Journal journal) {
        var digests = new DigestAuthProvider("SHA1", Permissions.SUPER_DIGEST);
        Peer made =
                new Peer(
                        tree,
                        new TreeLock(),
                        new Acls(List.of(new IpAuthProvider(), digests), false),
                        settings.peer(),
                        settings.prepare(),
                        (int) machine.place().sid(),
                        ensemble,
                        new PeerPorts(processor, journal, saving, dice, new Events()));
        if (machine.options().tuning().shortRepliesWait()) {
            made.connections().longReplies().resize(80, 40);
        }
        return made;
    }

    /** As a real server applies a reload. */
    void reload(ServerSettings next) {
        peer.change(next.peer(), next.prepare().txnBytesMax());
        if (!alone) {
            member().setPreference(next.zab().preference());
        }
        noteSettings(next);
    }

    private void noteSettings(ServerSettings settings) {
        checks.configured(settings.peer().replica());
        if (!alone) {
            connections.admitOnlyListed(settings.admitsOnlyListed());
        }
    }

    private SimulatedTransport accept(Socket socket) {
        SimulatedLane lane = lanes.get(clients.size() % lanes.size());
        boolean congested = machine.options().memory() == MachineOptions.Memory.SHORT;
        SimulatedTransport client =
                new SimulatedTransport(
                        socket, lane, dice, congested, new OnlyAskedReplies(checks.counts()));
        processor.thread(ServerThread.ACCEPT).run(() -> client.open(tampering));
        clients.add(client);
        return client;
    }

    /** All trees of one incarnation hash alike: one may become another. */
    private DataTree newTree() {
        return new DataTree(MachineOptions.TREE, CHUNKS, treeSeed);
    }

    DataTree tree() {
        return tree;
    }

    Notices notices() {
        return notices;
    }

    /** Only in an ensemble. */
    ZabAdapter member() {
        return peer.replica().member();
    }

    long confirmedMillis() {
        return peer.lease().confirmedMillis();
    }

    boolean hadRoomToProposeFor(long micros) {
        return roomSinceMicros <= time.nowMicros() - micros;
    }

    long requestsTaken(long sessionId) {
        return clients.stream().mapToLong(client -> client.requestsTaken(sessionId)).sum();
    }

    /** Whether clients are served. */
    boolean isServing() {
        return alone || peer.view().serving();
    }

    /**
     * Lets another lead, lets its clients go, and then calls {@code gone}; a part of the clients
     * may still be there.
     */
    void resign(Runnable gone) {
        peer.resign()
                .thenRun(() -> {
                    life.after(0, () -> clients.forEach(SimulatedTransport::finish));
                    life.after(dice.between(0L, 50_000L), () -> peer.leave().thenRun(gone));
                });
    }

    private final class Events implements PeerEvents {
        @Override
        public void memberChanged(MemberView view, String why) {
            if (!view.serving()) {
                machine.trace(view.leader() < 0 ? "looks: " + why : "elects " + view.leader());
            }
        }

        @Override
        public void took(RareBranch branch) {
            checks.took(branch);
        }

        @Override
        public void limitReached(Limit limit, String remoteAddress) {
            checks.limitReached(limit);
        }

        @Override
        public void storeFull(boolean full, long bytes, long bytesMax) {
            if (full) {
                checks.treeFull();
            }
        }

        @Override
        public void leaderRefused(long leader, String why) {
            took(RareBranch.LEADER_REFUSED);
            machine.trace(Warnings.REFUSES + leader);
        }

        @Override
        public void abstains(Optional<Abstention> why) {
            notices.setAbstains(why.isPresent());
        }

        @Override
        public void waitsFor(SortedSet<Long> voters) {
            notices.setAwaited(voters);
        }

        @Override
        public void foreignData(long sid, boolean foreign) {
            notices.setForeign(sid, foreign);
            if (foreign) {
                // The manual gives the same advice for both messages.
                machine.trace(Warnings.REFUSES + sid);
            }
        }

        @Override
        public void serverExcluded(long sid) {
            machine.trace(Warnings.EXCLUDES + sid);
        }

        @Override
        public void diskTooSlow(String why) {
            took(RareBranch.DISK_TOO_SLOW);
        }

        @Override
        public void waited(Wait wait, long millis, long totalMillis) {
            if (wait == Wait.LOG) {
                took(RareBranch.DISK_BEHIND);
            }
        }

        @Override
        public void snapshotGivenUp(String learner) {
            machine.trace("gives up a snapshot");
        }

        @Override
        public void clientsDisconnected(String why) {
            machine.trace("disconnects its clients: " + why);
        }

        @Override
        public void digestMismatch(long zxid, long expected, long actual) {
            checks.digestDiffers(name, zxid, expected, actual);
        }

        @Override
        public void membershipChanged(Memberships now) {
            machine.trace(
                    "members " + now.current().voters() + now.proposed().map(Membership::voters));
            membership.change(now);
        }

        @Override
        public void connectionFailed(String remoteAddress, Throwable cause) {
            throw new Violation("no bug shows itself", name + " " + remoteAddress, cause);
        }
    }

    // ---- the journal

    private Journal journal(DataWriters files, Fuse fuse) {
        DurableSteps steps = files.steps();
        SimulatedLogThread thread =
                new SimulatedLogThread(
                        machine,
                        files.log(),
                        files.snapshots().room().log(),
                        step -> {
                            beginning(step);
                            return steps.perform(step);
                        },
                        fuse::bytesRead,
                        tampering.durable(this::durable),
                        this::performed);
        return new Watched(tampering.journal(thread.writer(), this::durable));
    }

    private void durable(long zxid) {
        durable = zxid;
        peer.replica().durable(zxid);
    }

    private void beginning(DurableStep step) {
        switch (step) {
            case DurableStep.Truncate(long zxid, _, _) -> checks.cutting(name, zxid);
            case DurableStep.Install(long zxid, _, _, _, _) -> checks.cutting(name, zxid);
            case DurableStep.Forget _ -> checks.diskReplaced(name);
            case DurableStep.AcceptedEpoch _,
                    DurableStep.CurrentEpoch _,
                    DurableStep.Admit _,
                    DurableStep.Probe _,
                    DurableStep.Reload _,
                    DurableStep.Belongs _ -> {}
        }
    }

    private void performed(DurableStep step, StepResult outcome) {
        machine.trace(step.toString().replaceFirst(", tree=.*", "") + " " + outcome.done());
        switch (step) {
            case DurableStep.Admit _ -> {
                machine.corruption().repaired();
                if (outcome.reloaded() != null) {
                    durable = outcome.reloaded().lastZxid();
                    checks.wentOnFrom(name, durable);
                }
                checks.admitted(name);
            }
            case DurableStep.Forget(long accepted, _) -> {
                durable = 0;
                machine.corruption().filesLost();
                checks.epochs(name, accepted, 0);
            }
            case DurableStep.Reload _, DurableStep.Belongs _, DurableStep.Probe _ -> {}
            case DurableStep.AcceptedEpoch _, DurableStep.CurrentEpoch _ ->
                    checks.epochs(
                            name, machine.acceptedEpoch(), machine.epochOnDisk("currentEpoch"));
            case DurableStep.Truncate(long zxid, boolean reload, boolean savesCopy) -> {
                if (outcome.done()) {
                    durable = zxid;
                    checks.truncated(name, zxid, savesCopy);
                    checks.took(reload ? RareBranch.TRUNCATION_WITH_RELOAD : RareBranch.TRUNCATION);
                } else {
                    checks.notCut(name);
                }
            }
            case DurableStep.Install(long zxid, _, _, boolean containsOld, _) -> {
                durable = zxid;
                if (machine.oldZooKeeper().isPresent()) {
                    // A leader sends no digest to a ZooKeeper.
                    checks.copies().sendsState(name, _ -> false);
                }
                checks.installed(name, zxid, !containsOld);
                checks.took(RareBranch.SNAPSHOT_SYNC);
            }
        }
        peer.replica().performed(step, outcome);
    }

    // ---- the replica thread

    private void wake() {
        if (!turnDue) {
            turnDue = true;
            replicaThread.after(dice.between(1L, 50L), this::turn);
        }
    }

    /** The replica does nothing for so long, as if one request took that time. */
    void occupyReplica(long micros) {
        busyUntilMicros = time.nowMicros() + micros;
        life.after(micros, this::wake);
    }

    void freeReplica() {
        if (isBusy()) {
            busyUntilMicros = 0;
            wake();
        }
    }

    boolean isBusy() {
        return time.nowMicros() < busyUntilMicros;
    }

    private void turn() {
        turnDue = false;
        if (isBusy()) {
            return;
        }
        Replica replica = peer.replica();
        replica.awake();
        boolean worked = replica.work();
        show();
        long millis = worked ? 0 : replica.maySleep();
        if (millis == 0) {
            wake();
        } else {
            sleep(millis);
        }
    }

    /** Whoever brings something takes the replica's turn, or wakes it, as chance has it. */
    private final class Host implements ReplicaHost {
        @Override
        public void wakeUp() {
            wake();
        }

        @Override
        public boolean mayHelp() {
            return !isBusy() && dice.oneIn(2);
        }

        @Override
        public void helped() {
            show();
        }
    }

    /** A timer that is overtaken by a turn finds nothing to do. */
    private void sleep(long millis) {
        long due = time.nowMicros() + millis * 1000;
        if (timerMicros <= time.nowMicros() || due < timerMicros) {
            timerMicros = due;
            replicaThread.after(millis * 1000, this::wake);
        }
    }

    /** Tells the checks what clients may see since the last turn. */
    private void show() {
        roomSinceMicros =
                peer.replica().mayPropose()
                        ? Math.min(roomSinceMicros, time.nowMicros())
                        : Long.MAX_VALUE;
        boolean serves = isServing();
        if (serves && !serving && !alone) {
            MemberView view = peer.view();
            boolean leads = view.leader() == machine.place().sid();
            machine.trace(
                    (leads ? "leads epoch " : "follows " + view.leader() + " in epoch ")
                            + view.epoch());
            checks.serving(name, leads, view.epoch());
            shown = -1;
        } else if (serving && !serves) {
            machine.trace("serves no more");
        }
        // Clients also get answers between two leaders, and in the turn in which a role ends.
        boolean answers = serves || serving || peer.isHolding();
        serving = serves;
        if (answers && tree.lastZxid() != shown) {
            shown = tree.lastZxid();
            tampering.applied(tree);
            checks.shows(name, shown, tree);
        }
    }

    /** Tells the checks what goes to the log, and lets small transactions fill its queue. */
    private final class Watched implements Journal {
        private final Journal journal;
        private final long weight = machine.options().queueWeight();

        Watched(Journal journal) {
            this.journal = journal;
        }

        @Override
        public void append(Proposal txn) {
            checks.appending(name, txn.zxid(), txn.txn().toByteArray());
            if (!alone && peer.view().leader() == machine.place().sid()) {
                checks.lastCopy().proposed(name, txn.decoded(), tree);
            }
            journal.append(txn);
        }

        @Override
        public long queuedBytes() {
            return journal.queuedBytes() * weight;
        }

        @Override
        public void roll() {
            journal.roll();
        }

        @Override
        public void flush() {
            journal.flush();
        }

        @Override
        public void perform(DurableStep step) {
            journal.perform(step);
        }
    }
}
