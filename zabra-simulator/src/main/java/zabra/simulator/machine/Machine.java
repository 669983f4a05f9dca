package zabra.simulator.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Autocreate;
import zabra.consensus.zab.handover.LinkProbes;
import zabra.peer.durable.ServerDisks;
import zabra.peer.durable.StartHost;
import zabra.peer.durable.StartOptions;
import zabra.peer.durable.StartOutcome;
import zabra.peer.durable.Startup;
import zabra.peer.replica.ZabAdapter;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.Trace;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;
import zabra.storage.RecoveryOptions;
import zabra.storage.SimulatedDisk;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tree.DataTree;

/**
 * A machine: a disk for the transaction log, a data disk for the other files, and now and then a
 * server process.
 */
public final class Machine {
    private static final long EPOCH_MILLIS = 1_700_000_000_000L;

    /** The wall clocks of the machines differ by up to twice as much. */
    private static final long WALL_OFFSET_MILLIS_MAX = 60_000;

    /** More than a start needs until it reads the clock. */
    private static final long START_GAP_MILLIS = 20;

    private final World world;
    private final String name;
    private final VirtualTime time;
    private final Trace trace;
    private final Dice dice;
    private final Network network;
    private final MachineOptions options;
    private final Checks checks;
    private final Tampering tampering;
    private final Drive logDrive;
    private final Drive dataDrive;
    private final Corruption corruption;
    private final DiskSizes sizes;
    private final int lanes;
    private final boolean oneDirectory;
    private final NavigableSet<Long> startMillis = new TreeSet<>();
    private MachineOptions.Place place;
    private MachineFiles files;
    private long wallOriginMillis;

    private int incarnations;
    private Incarnation life;
    private Processor processor;
    private Fuse fuse;
    private ServerProcess server;
    private LeaderPreference preference = LeaderPreference.NORMAL;
    private boolean calm;
    private boolean stopping;
    private boolean dataDiskFull;
    private Autocreate autocreate = Autocreate.TRUE;
    private boolean needsId = true;
    private LiveSettings live;
    private Optional<OldZooKeeper> oldZooKeeper = Optional.empty();

    /** The disks that {@link #loseDisk} has taken; null for none. */
    private MachineFiles lostFiles;

    /** The volume of the log that is not mounted at the moment; null for none. */
    private SimulatedDisk otherLog;

    public Machine(
            MachineOptions.Place place,
            World world,
            MachineOptions options,
            Checks checks,
            Tampering tampering) {
        this.place = place;
        this.name = "s" + place.sid();
        this.time = world.time();
        this.trace = world.trace();
        this.dice = world.dice().named(name);
        this.network = world.network();
        this.options = options;
        this.checks = checks;
        this.tampering = tampering;
        this.world = world;
        live = options.tuning().live();
        Dice hardware = dice.named("hardware");
        logDrive = new Drive(time, hardware, options.syncMicrosMax());
        dataDrive = new Drive(time, hardware, options.syncMicrosMax());
        corruption = new Corruption(this, trace);
        sizes = new DiskSizes(this);
        lanes = hardware.oneIn(2) ? 1 : hardware.between(2, 3);
        oneDirectory = hardware.oneIn(3);
        files = MachineFiles.empty(name, oneDirectory);
        wallOriginMillis =
                EPOCH_MILLIS + hardware.between(-WALL_OFFSET_MILLIS_MAX, WALL_OFFSET_MILLIS_MAX);
    }

    public String name() {
        return name;
    }

    MachineOptions.Place place() {
        return place;
    }

    void trace(String what) {
        trace.line(life.name(), what);
    }

    /** For a frequent line that says what the next bytes mean. The hash covers only those. */
    void traceLazily(Supplier<String> what) {
        trace.line(life.name(), 0, what);
    }

    VirtualTime time() {
        return time;
    }

    Dice dice() {
        return dice;
    }

    public MachineOptions options() {
        return options;
    }

    Checks checks() {
        return checks;
    }

    /** That of the last process. */
    Processor processor() {
        return processor;
    }

    Drive logDrive() {
        return logDrive;
    }

    Drive dataDrive() {
        return dataDrive;
    }

    /** The snapshots and logs, for reading. */
    public StoredHistory storedHistory() {
        return files().history();
    }

    MachineFiles files() {
        return files;
    }

    DiskSizes sizes() {
        return sizes;
    }

    /** Counts from the next start. */
    public void setVolumes(Volumes next) {
        sizes.change(next);
    }

    public Corruption corruption() {
        return corruption;
    }

    /** What the wall clock would have shown at the beginning of the simulation. */
    long wallOriginMillis() {
        return wallOriginMillis;
    }

    /** The directory of snapshots, epochs and members, below all between it and the server. */
    public SimulatedDisk disk() {
        return files.data();
    }

    /** The directory of the transaction log. On some machines it is the same. */
    public SimulatedDisk logDisk() {
        return files.log();
    }

    /** How often a server was started. */
    public int starts() {
        return incarnations;
    }

    /** Whether a server process runs, serving or starting. */
    public boolean isUp() {
        return life != null && life.isAlive();
    }

    /** The state of the running server; null where none runs or it is still starting. */
    public DataTree tree() {
        return isUp() && server != null ? server.tree() : null;
    }

    /** Whether a server process runs that serves clients. */
    public boolean isServing() {
        return isUp() && server != null && server.isServing();
    }

    /** Whether it leads an established epoch of an ensemble. */
    public boolean isLeading() {
        return place.membership() != null && isServing() && member().view().leader() == sid();
    }

    /** See {@link zabra.peer.exchange.ClientLease#renew}. Only while the server runs. */
    long confirmedMillis() {
        return server.confirmedMillis();
    }

    /** Whether the running server had room to propose during all of the last {@code micros}. */
    boolean hadRoomToProposeFor(long micros) {
        return server.hadRoomToProposeFor(micros);
    }

    /** The requests and pings of the session that the running server has taken. */
    long requestsTaken(long sessionId) {
        return server == null ? 0 : server.requestsTaken(sessionId);
    }

    /** The number in an epoch file, as it stands on the disk itself; -1 where there is none. */
    long epochOnDisk(String file) {
        return files.epoch(file);
    }

    /** Starts a server on what the disk holds; it serves a little later. */
    public void start() {
        if (isUp()) {
            return;
        }
        stopping = false;
        life = new Incarnation(time, name + "#" + ++incarnations, name, this::failed);
        trace.line(life.name(), "starts");
        network.booted(name);
        if (dice.oneIn(5) && !calm) {
            network.moved(name, dice.between(100_000L, 15_000_000L));
        }
        fuse = new Fuse();
        processor = new Processor(this, life, world, lanes);
        life.after(dice.between(1_000L, 300_000L), this::recover);
    }

    /** As in ZooKeeper, two starts in the same millisecond would give the same session ids. */
    private void leaveEarlierStarts() {
        long now = wallOriginMillis + time.nowMillis();
        while (!startMillis.subSet(now - START_GAP_MILLIS, now + START_GAP_MILLIS).isEmpty()) {
            now += START_GAP_MILLIS;
            wallOriginMillis += START_GAP_MILLIS;
        }
        startMillis.add(now);
    }

    private void recover() {
        leaveEarlierStarts();
        sizes.start();
        try {
            server = new ServerProcess(this, life, fuse, network, tampering);
            corruption.serverStarted();
        } catch (IOException e) {
            diskFailed("start", e);
        }
    }

    /** The process ends at once; what it wrote to files stays, as the operating system has it. */
    public void kill() {
        if (isUp()) {
            trace.line(life.name(), "is killed");
            end(false);
        }
    }

    /** The process is asked to end: hands over what it leads, for a tick at most, and ends. */
    public void stop() {
        if (!isUp()) {
            return;
        }
        trace.line(life.name(), "is to stop");
        stopping = true;
        Incarnation asked = life;
        Runnable ends = () -> asked.after(0, this::kill);
        if (server == null) {
            ends.run();
        } else {
            asked.after(options.tickMillis() * 1_000L, ends);
            asked.after(0, () -> server.resign(ends));
        }
    }

    /** Counts from the next start or reload. */
    public void setPreference(LeaderPreference next) {
        preference = next;
    }

    /**
     * An administrator asks this member to move the leader. A server that is down never answers.
     */
    public CompletableFuture<MoveAnswer> moveLeader(long successor) {
        CompletableFuture<MoveAnswer> result = new CompletableFuture<>();
        if (isUp() && server != null && place.membership() != null) {
            trace.line(life.name(), "is asked to move the leader to " + successor);
            life.after(
                    0,
                    () ->
                            member().moveLeader(new MoveLeader(successor, false))
                                    .thenAccept(result::complete));
        }
        return result;
    }

    /** The leader probes the links that have no result of this age. */
    public CompletableFuture<List<LinkProbes.State>> probeLinks(long recentMillis) {
        CompletableFuture<List<LinkProbes.State>> result = new CompletableFuture<>();
        life.after(0, () -> member().probeLinks(recentMillis, recentMillis, result::complete));
        return result;
    }

    /** Power fails: what was not synced may be lost, or torn. */
    public void crash() {
        if (isUp()) {
            trace.line(life.name(), "loses power");
            end(dice.nextBoolean());
            files.disks().forEach(disk -> disk.crash(dice));
        }
    }

    /** The machine goes down, and gets an empty disk. */
    public void loseDisk() {
        crash();
        trace.line(name, "loses its disk");
        lostFiles = files;
        files = MachineFiles.empty(name, oneDirectory);
    }

    /** The machine goes down, and its lost disk turns out to have been only unmounted. */
    public void regainDisk() {
        crash();
        trace.line(name, "gets its disk back");
        files = lostFiles;
    }

    /** The current epoch on the disk; -1 if there is none. */
    public long currentEpoch() {
        return epochOnDisk("currentEpoch");
    }

    public long acceptedEpoch() {
        return epochOnDisk("acceptedEpoch");
    }

    /** The machine goes down, and gets an empty disk. All rules must still hold. */
    public void replaceDisk() {
        loseDisk();
        awaitCopy();
    }

    /** Sets {@code db.autocreate} from the next start on. */
    public void setAutocreate(Autocreate value) {
        autocreate = value;
    }

    /** As a leader, the server then gives the ensemble no id, like ZooKeeper. */
    public void writeNoId() {
        needsId = false;
    }

    boolean needsId() {
        return needsId;
    }

    public LiveSettings live() {
        return live;
    }

    /** A running server applies these settings, and the preference, at once. */
    public void reload(LiveSettings next) {
        live = next;
        if (tree() != null) {
            trace("reloads");
            life.after(0, () -> server.reload(settings()));
        }
    }

    /** What a server would get now, with the first members. */
    public ServerSettings settings() {
        return settings(place.membership());
    }

    /**
     * @param current the membership that is in force; null for a single server
     */
    ServerSettings settings(Membership current) {
        return options.settings(
                current == null ? null : place.options(options, current, preference), live, checks);
    }

    private void awaitCopy() {
        otherLog = null;
        corruption.filesLost();
        checks.diskReplaced(name);
    }

    public boolean hasTwoDirectories() {
        return !oneDirectory;
    }

    /** The same, but the directory of the log stays. */
    public void loseDataDirectory() {
        crash();
        trace.line(name, "loses its data directory");
        files = new MachineFiles(name, new SimulatedDisk(name), files.log());
        awaitCopy();
    }

    /**
     * The machine goes down, and the volume of its log is not mounted. The next call brings that
     * volume back, and hides what the server has logged meanwhile.
     */
    public void exchangeLogVolume() {
        crash();
        trace.line(name, otherLog == null ? "loses its log" : "gets its earlier log back");
        SimulatedDisk next = otherLog == null ? new SimulatedDisk(name + "-log") : otherLog;
        otherLog = otherLog == null ? files.log() : null;
        files.log().heal();
        files = new MachineFiles(name, files.data(), next);
        corruption.filesLost();
    }

    /** A command has replaced the files of the stopped server. */
    public void replaceFiles(SimulatedDisk data, SimulatedDisk log) {
        files = new MachineFiles(name, data, log);
    }

    /**
     * Edits the configuration of the stopped server.
     *
     * @param members null for a single server
     */
    public void configure(Membership members, boolean reconfigEnabled) {
        place = new MachineOptions.Place(sid(), members, reconfigEnabled);
    }

    /** What the running server has told its operator. */
    public Notices notices() {
        return server.notices();
    }

    /** The server as its configuration has it. Only in an ensemble. */
    public Member self() {
        return place.self();
    }

    /** Whether these machines are a quorum of the first membership. */
    public static boolean areFirstQuorum(List<Machine> some) {
        if (some.isEmpty()) {
            return false;
        }
        Membership first = some.getFirst().place.membership();
        return first == null
                || first.quorums()
                        .containsQuorum(new TreeSet<>(some.stream().map(Machine::sid).toList()));
    }

    public StartOptions startOptions() {
        boolean agreed = autocreate == Autocreate.AGREED;
        boolean creates = autocreate == Autocreate.TRUE || place.membership() == null;
        return new StartOptions(
                new RecoveryOptions(false, creates, agreed),
                options.snapshots().compression(),
                true,
                options.log().files(),
                sizes.volumes().room(options.log().files()),
                Optional.ofNullable(place.membership())
                        .map(members ->
                                new StartOptions.Member(
                                        sid(), members, agreed, StartOptions.ForeignChange.NONE)));
    }

    /** How a start would end now. Changes nothing. */
    StartOutcome trial() {
        try {
            StartHost host = new SimulatedStart(this, () -> new DataTree(MachineOptions.TREE));
            return Startup.trial(
                    new ServerDisks(disk(), logDisk()).map(tampering::disk),
                    startOptions(),
                    host,
                    false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Whether the ensemble must survive the loss of this machine's data. It must unless the voters
     * without data would be a quorum. A voter that has never had a leader counts as one of them.
     */
    public boolean mayLoseData(List<Machine> all) {
        return !areFirstQuorum(
                all.stream()
                        .filter(each ->
                                each == this
                                        || each.corruption.awaitsRepair()
                                        || each.currentEpoch() <= 0)
                        .toList());
    }

    /** Whether these machines run servers, and are a quorum in the eyes of each. */
    public static boolean areQuorum(List<Machine> some) {
        Set<Long> sids = new TreeSet<>(some.stream().map(Machine::sid).toList());
        return !some.isEmpty() && some.stream().allMatch(each -> each.takesForQuorum(sids));
    }

    private boolean takesForQuorum(Set<Long> sids) {
        return tree() != null
                && (place.membership() == null
                        || member().zab().memberships().quorums().containsQuorum(sids));
    }

    /** The digests of the data on the disk and of each saved copy. Changes nothing. */
    public List<Long> readableDigests() {
        try {
            return files.digests();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Power fails at some change of the disk that is about to come, or after it. */
    public void crashAtDisk(int operations, boolean before) {
        if (isUp()) {
            fuse.burnAfter(operations, before);
        }
    }

    /** The server does nothing for so long. */
    public void pause(long micros) {
        if (isUp()) {
            trace.line(life.name(), "pauses for " + micros + " µs");
            life.pause(micros);
        }
    }

    /** The replica does nothing for so long, but the other threads of the server run. */
    public void occupyReplica(long micros) {
        if (tree() != null) {
            trace.line(life.name(), "has a busy replica for " + micros + " µs");
            server.occupyReplica(micros);
        }
    }

    /**
     * One thread does nothing for so long, but the others run.
     *
     * @param steps how many steps it does before that
     */
    public void stall(ServerThread thread, int steps, long micros) {
        if (isUp()) {
            trace(
                    "has a "
                            + thread
                            + " thread that stalls after "
                            + steps
                            + " for "
                            + micros
                            + " µs");
            processor.stall(thread, steps, micros);
        }
    }

    /**
     * The process stops for so long in the middle of a step, right after it has read the clock.
     * What the step sends after that leaves when the process runs again.
     *
     * @param readings how often it reads the clock before that reading
     */
    public void freeze(int readings, long micros) {
        if (isUp()) {
            processor.freeze(readings, micros);
        }
    }

    /** For a while, some work takes milliseconds, and threads often wait for a core. */
    public void overload(long micros) {
        if (isUp()) {
            trace("is overloaded for " + micros + " µs");
            processor.overload(micros);
        }
    }

    /** The wall clock jumps forward, or back if the number is negative. */
    public void moveWallClock(long millis) {
        trace.line(name, "has a wall clock that jumps by " + millis + " ms");
        wallOriginMillis += millis;
    }

    /** Syncs of the log take long for a while. */
    public void slowDisk(long micros) {
        logDrive.slow(micros);
    }

    /** Each sync takes so much longer. An epoch needs two: for its file and for the directory. */
    public void delaySyncs(long micros) {
        logDrive.setLeastMicros(micros);
        dataDrive.setLeastMicros(2 * micros);
    }

    /** No sync of the log ends for a while. */
    public void hangDisk(long micros) {
        trace.line(name, "has a disk that hangs for " + micros + " µs");
        logDrive.hang(micros);
    }

    /** From now on the server joins its leaders like an {@link OldZooKeeper}. */
    public void joinLikeOldZooKeeper() {
        oldZooKeeper = Optional.of(new OldZooKeeper(this, dice.named("zookeeper")));
    }

    Optional<OldZooKeeper> oldZooKeeper() {
        return oldZooKeeper;
    }

    /** A truncation, a saved copy or a reload takes so long for each byte that it reads. */
    public void slowReads(long nanosPerByte) {
        dataDrive.setReadNanosPerByte(nanosPerByte);
    }

    /** Snapshots, epochs and stored members take long for a while. */
    public void slowDataDisk(long micros) {
        dataDrive.slow(micros);
    }

    /** No snapshot, epoch or list of members is written for a while. */
    public void hangDataDisk(long micros) {
        trace.line(name, "has a data disk that hangs for " + micros + " µs");
        dataDrive.hang(micros);
    }

    /** The data disk takes no more bytes until the machine is healed, or loses power. */
    public void fillDataDisk() {
        trace.line(name, "has a full data disk");
        dataDiskFull = true;
        disk().setCapacity(0);
    }

    /** Whether a server runs, and nothing hinders it or its disks. */
    public boolean isHealthy() {
        boolean dataDiskWorks = !dataDrive.hangs() && !dataDiskFull;
        return isUp()
                && !isSlow()
                && !stopping
                && !corruption.awaitsRepair()
                && !logDrive.hangs()
                && (dataDiskWorks || managesWithoutDataDisk());
    }

    /** A single server needs its data disk only for snapshots. A small log needs those. */
    public boolean managesWithoutDataDisk() {
        return place.membership() == null && sizes.volumes().logRoomBytes() == 0;
    }

    public boolean hasHangingLog() {
        return isUp() && logDrive.hangs();
    }

    /** Whether its threads stall or its disks are slow, so that its work has no bound in time. */
    public boolean isSlow() {
        return isUp()
                && (processor.isHindered()
                        || (server != null && server.isBusy())
                        || logDrive.isSlow()
                        || dataDrive.isSlow());
    }

    /** From now on its name is always right, and no sync takes unusually long. */
    public void calm() {
        calm = true;
        logDrive.calm();
        dataDrive.calm();
        slowReads(0);
        network.moved(name, 0);
    }

    /** The part of the running server that belongs to the ensemble. */
    public ZabAdapter member() {
        return server.member();
    }

    /** Whether clients may change the members of its ensemble. */
    public boolean mayChangeMembers() {
        return place.changes();
    }

    public long sid() {
        return place.sid();
    }

    /** Nothing hinders the machine any more; where a server was about to stop, it has. */
    public void heal() {
        if (stopping) {
            kill();
        }
        files.disks().forEach(SimulatedDisk::heal);
        dataDiskFull = false;
        logDrive.heal();
        dataDrive.heal();
        if (isUp()) {
            fuse.defuse();
            processor.heal();
            life.goOn();
            if (server != null) {
                server.freeReplica();
            }
        }
    }

    /** How often its servers have begun to wait for a disk. */
    public long syncs() {
        return logDrive.syncs() + dataDrive.syncs();
    }

    void diskFailed(String what, IOException cause) {
        trace.line(life.name(), "ends: " + what + ": " + cause.getMessage());
        sizes.stopped(cause);
        end(false);
    }

    private void end(boolean silently) {
        Incarnation ended = life;
        server = null;
        ended.end();
        network.ended(ended, silently);
    }

    /** A server has met a flipped bit, and ends. */
    private void restartAfter(StorageException refusal) {
        trace("ends: " + refusal.problem());
        end(false);
        start();
    }

    /** What an action of the server threw. */
    private void failed(Throwable cause) {
        switch (cause) {
            case PowerFailure failure -> {
                trace.line(life.name(), failure.getMessage());
                crash();
            }
            case Violation violation -> throw violation;
            case StorageException refused
                    when corruption.hasDecayed() && (server != null || corruption.restoreBits()) ->
                    restartAfter(refused);
            case StorageException refused ->
                    throw new Violation(
                            "a server starts on what its crash left", life.name(), refused);
            default -> throw new Violation("no bug shows itself", life.name(), cause);
        }
    }
}
