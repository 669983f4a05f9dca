package zabra.simulator.machine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Autocreate;
import zabra.consensus.zab.ZabState;
import zabra.peer.Peer;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.DurableSteps;
import zabra.peer.durable.Journal;
import zabra.peer.durable.RecoveredMembership;
import zabra.peer.durable.Repair;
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
import zabra.storage.Disk;
import zabra.storage.EpochFiles;
import zabra.storage.ExclusionFile;
import zabra.storage.HistoryLocator;
import zabra.storage.MembershipFiles;
import zabra.storage.NewestLog;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.ReplacedData;
import zabra.storage.Snapshots;
import zabra.storage.StorageException;
import zabra.storage.TxnLog;
import zabra.storage.UnfinishedCopy;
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
    private DataTree tree;
    private final Peer peer;
    private final SimulatedConnections connections;
    private final Processor processor;
    private final SimulatedThread replicaThread;
    private final List<SimulatedLane> lanes = new ArrayList<>();
    private final Disk data;
    private final Disk logs;
    private final boolean alone;
    private final Autocreate autocreate;

    /** Null for a server alone. */
    private final LiveMembership membership;

    /** All there ever were. */
    private final List<SimulatedTransport> clients = new ArrayList<>();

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
        MachineOptions options = machine.options();
        MachineOptions.Place place = machine.place();
        alone = place.membership() == null;
        processor = machine.processor();
        replicaThread = processor.thread(ServerThread.REPLICA);
        data = tampering.disk(fuse.on(machine.disk()));
        boolean oneDirectory = machine.logDisk() == machine.disk();
        logs = oneDirectory ? data : tampering.disk(fuse.on(machine.logDisk()));

        tree = newTree();
        RecoveryOptions allowed = ExclusionFile.restrict(machine.recovery(), data);
        autocreate = Repair.autocreate(allowed, machine.autocreate() == Autocreate.AGREED);
        RecoveryOptions own = alone ? allowed : Repair.ofMember(allowed);
        Recovery recovery = new Recovery(data, logs, own);
        Snapshots snapshots = new Snapshots(data, logs, options.snapshots().compression());
        EpochFiles epochs = new EpochFiles(data);
        SimulatedSnapshots saving = new SimulatedSnapshots(machine, snapshots, dice);
        ReplacedData replaced = new ReplacedData(data, logs, data, machine::trace, saving);
        Found found = recoverOrAwaitRepair(recovery, snapshots, replaced, epochs);
        Recovery.Recovered recovered = found.recovered();
        durable = recovered.lastZxid();

        MembershipFiles members = new MembershipFiles(data);
        Memberships memberships = alone ? null : memberships(place, members, recovered.lastZxid());
        membership =
                alone ? null : new LiveMembership(place.self(), memberships.current(), memberships);
        TxnLog log = new TxnLog(logs, options.log().files(), snapshots.logListener(own));
        replaced.finishLater();
        DurableSteps steps =
                new DurableSteps(
                        log, snapshots, replaced, epochs, members, recovery, true, this::newTree);
        Journal journal = journal(log, steps, fuse);
        ServerSettings settings = machine.settings(alone ? null : memberships.current());
        connections = connections(snapshots, network, settings.network());
        Ensemble ensemble = alone ? null : ensemble(settings, state(found, memberships));
        peer = peer(settings, ensemble, journal, saving);
        processor.lanes().forEach(thread -> lanes.add(new SimulatedLane(peer, thread, dice)));
        peer.replica().runBy(new Host());
        if (alone) {
            if (recovered.txnCount() > 0 && recovered.snapshotZxid() >= 0) {
                saving.save(tree.image());
            }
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

    /** What was on the disk; no epochs for a server alone. */
    private record Found(
            Recovery.Recovered recovered,
            EpochFiles.Epochs epochs,
            Optional<Abstention> abstention) {}

    private Found recoverOrAwaitRepair(
            Recovery recovery, Snapshots snapshots, ReplacedData replaced, EpochFiles epochs)
            throws IOException {
        try {
            UnfinishedCopy.discard(
                    data, logs, shortened -> replaced.save("The copy is unfinished", shortened));
            return recover(recovery, snapshots, epochs);
        } catch (StorageException e) {
            if (!machine.corruption().awaitsRepairOf(e)) {
                throw e;
            }
            machine.trace("is damaged: " + e.problem());
            tree = newTree();
            snapshots.expectRepair(machine::trace);
            return withoutData(epochs, Repair.abstention(e));
        }
    }

    private Found withoutData(EpochFiles epochs, Abstention why) throws IOException {
        EpochFiles.Epochs stored = epochs.load(-1);
        checks.damaged(name, stored.accepted(), stored.current());
        return new Found(Repair.NO_DATA, stored, Optional.of(why));
    }

    private Found recover(Recovery recovery, Snapshots snapshots, EpochFiles epochs)
            throws IOException {
        RecoveredTree recovering = new RecoveredTree(name, tree);
        Recovery.Recovered recovered = recovering.from(recovery);
        NewestLog.recordFound(data, logs);
        if (!alone) {
            recovered = Repair.unlessNew(recovered, tree, autocreate, data, logs);
        }
        if (recovered.lastZxid() < 0) {
            tree = newTree();
            machine.corruption().filesLost();
            snapshots.expectCopy();
            return withoutData(epochs, Abstention.EMPTY);
        }
        if (recovered.snapshotZxid() < 0 || tampering.savesWhatItFinds()) {
            snapshots.write(tree.image());
        }
        EpochFiles.Epochs stored = alone ? null : epochs.load(recovered.lastZxid());
        checks.recovered(
                name,
                Math.max(0, recovered.snapshotZxid()),
                recovering.log(),
                alone ? -1 : machine.acceptedEpoch(),
                alone ? -1 : machine.epochOnDisk("currentEpoch"));
        machine.corruption().repaired();
        return new Found(recovered, stored, Optional.empty());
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
                        data,
                        logs,
                        snapshots,
                        HistoryLocator.SNAPSHOT_SIZE_FACTOR,
                        tree::snapshotBytes,
                        () -> durable,
                        this::newTree,
                        ZNODE_BYTES_MAX),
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

    private ZabState state(Found found, Memberships memberships) throws IOException {
        return new ZabState(
                durable,
                tree.lastZxid(),
                found.epochs().accepted(),
                found.epochs().current(),
                autocreate,
                memberships.proposed(),
                ExclusionFile.read(data),
                found.abstention(),
                Repair.newestSnapshot(data, logs));
    }

    private Peer peer(
            ServerSettings settings,
            Ensemble ensemble,
            Journal journal,
            SimulatedSnapshots saving) {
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

    private static Memberships memberships(
            MachineOptions.Place place, MembershipFiles files, long lastZxid) throws IOException {
        Membership current =
                files.read().map(RecoveredMembership::current).orElse(place.membership());
        return new Memberships(current, RecoveredMembership.proposed(files, lastZxid));
    }

    /** All trees of one incarnation hash alike: one may become another. */
    private DataTree newTree() {
        return new DataTree(MachineOptions.TREE, CHUNKS, treeSeed);
    }

    DataTree tree() {
        return tree;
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
            if (limit == Limit.FORWARDED) {
                checks.forwardedRefused();
            }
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
        public void foreignData(long sid, boolean foreign) {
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

    private Journal journal(TxnLog log, DurableSteps steps, Fuse fuse) {
        SimulatedLogThread thread =
                new SimulatedLogThread(
                        machine,
                        log,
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
            case DurableStep.Install(long zxid, _, _, _) -> checks.cutting(name, zxid);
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
            case DurableStep.Install(long zxid, _, _, boolean containsOld) -> {
                durable = zxid;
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
