package zabra.simulator.machine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.peer.durable.Repair;
import zabra.peer.replica.ZabAdapter;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.Trace;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;
import zabra.storage.Backup;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.ReplacedData;
import zabra.storage.SimulatedDisk;
import zabra.storage.StorageException;
import zabra.storage.TrialDisk;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/** A machine: a disk, and now and then a server process on it. */
public final class Machine {
    /** The rest of a log is often unused. */
    private static final long DAMAGE_OFFSET_MAX = 2_000;

    private final MachineOptions.Place place;
    private final String name;
    private final VirtualTime time;
    private final Trace trace;
    private final Dice dice;
    private final Network network;
    private final MachineOptions options;
    private final Checks checks;
    private final Tampering tampering;
    private SimulatedDisk disk;

    private int incarnations;
    private Incarnation life;
    private FusedDisk fuse;
    private ServerProcess server;
    private long syncs;
    private long slowUntilMicros;
    private long hangsUntilMicros;
    private boolean calm;
    private boolean stopping;
    private boolean damaged;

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
        this.disk = new SimulatedDisk(name);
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

    VirtualTime time() {
        return time;
    }

    Dice dice() {
        return dice;
    }

    MachineOptions options() {
        return options;
    }

    Checks checks() {
        return checks;
    }

    /** The disk itself, below all that is between it and the server. */
    public SimulatedDisk disk() {
        return disk;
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

    /** The number in an epoch file, as it stands on the disk itself; -1 where there is none. */
    long epochOnDisk(String file) {
        try {
            if (!disk.exists(file)) {
                return -1;
            }
            byte[] text = bytes(file);
            return Long.parseLong(new String(text, StandardCharsets.US_ASCII).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a server on what the disk holds; it serves a little later. */
    public void start() {
        if (isUp()) {
            return;
        }
        stopping = false;
        life = new Incarnation(time, name + "#" + ++incarnations, name, this::failed);
        trace.line(life.name(), "starts");
        if (dice.oneIn(5) && !calm) {
            network.moved(name, dice.between(100_000L, 15_000_000L));
        }
        fuse = new FusedDisk(disk);
        Incarnation born = life;
        life.after(
                dice.between(1_000L, 300_000L),
                () -> {
                    try {
                        server = new ServerProcess(this, born, fuse, network, tampering);
                    } catch (IOException e) {
                        diskFailed("start", e);
                    }
                });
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

    /** Power fails: what was not synced may be lost, or torn. */
    public void crash() {
        if (isUp()) {
            trace.line(life.name(), "loses power");
            end(dice.nextBoolean());
            disk.crash(dice);
        }
    }

    /** The machine goes down, and gets an empty disk. */
    public void loseDisk() {
        crash();
        trace.line(name, "loses its disk");
        disk = new SimulatedDisk(name);
    }

    /**
     * Flips a bit in each file whose name has this prefix. It undoes that unless the next start has
     * to copy a leader's state. The machine must be down.
     */
    public void damage(String prefix) {
        try {
            Map<String, Long> places = new TreeMap<>();
            for (String file : disk.list()) {
                if (file.startsWith(prefix) && disk.size(file) > 0) {
                    places.put(
                            file,
                            dice.between(0L, Math.min(disk.size(file), DAMAGE_OFFSET_MAX) - 1));
                }
            }
            places.forEach((file, at) -> disk.corrupt(file, at, 1));
            damaged = needsRepair();
            if (damaged) {
                trace.line(name, "has flipped bits: " + places);
            } else {
                places.forEach((file, at) -> disk.corrupt(file, at, 1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean needsRepair() throws IOException {
        try (TrialDisk trial = new TrialDisk(disk)) {
            long _ = digest(trial);
            return false;
        } catch (StorageException e) {
            return isRepairable(e);
        }
    }

    boolean isRepairable(StorageException failure) throws IOException {
        return Repair.isPossible(failure, disk, place.membership(), place.sid());
    }

    /** Whether its files were damaged, and it has not copied a leader's state yet. */
    public boolean isDamaged() {
        return damaged;
    }

    void repaired() {
        damaged = false;
    }

    /** The digests of the data on the disk and of each saved copy. Changes nothing. */
    public List<Long> readableDigests() {
        List<Long> digests = new ArrayList<>();
        try (TrialDisk trial = new TrialDisk(disk)) {
            digests.add(digest(trial));
            for (ReplacedData.Copy copy : ReplacedData.copies(disk)) {
                SimulatedDisk restored = new SimulatedDisk(copy.name());
                Backup.restore(new ByteArrayInputStream(bytes(copy.name())), restored, restored);
                digests.add(digest(restored));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return digests;
    }

    private long digest(Disk files) throws IOException {
        DataTree tree = new DataTree(TreeOptions.DEFAULT);
        new RecoveredTree(name, tree).from(new Recovery(files, files, RecoveryOptions.DEFAULT));
        return tree.digest();
    }

    private byte[] bytes(String file) throws IOException {
        byte[] bytes = new byte[(int) disk.size(file)];
        try (DiskFile opened = disk.openForRead(file)) {
            opened.read(0, bytes, 0, bytes.length);
        }
        return bytes;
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
        trace.line(life.name(), "has a busy replica for " + micros + " µs");
        server.occupyReplica(micros);
    }

    /** Syncs take long for a while. */
    public void slowDisk(long micros) {
        slowUntilMicros = time.nowMicros() + micros;
    }

    /** No sync ends for a while. */
    public void hangDisk(long micros) {
        trace.line(name, "has a disk that hangs for " + micros + " µs");
        hangsUntilMicros = time.nowMicros() + micros;
    }

    /** From now on its name is always right, and no sync takes unusually long. */
    public void calm() {
        calm = true;
        network.moved(name, 0);
    }

    /** The part of the running server that belongs to the ensemble. */
    public ZabAdapter member() {
        return server.member();
    }

    public long sid() {
        return place.sid();
    }

    /** Nothing hinders the machine any more; where a server was about to stop, it has. */
    public void heal() {
        if (stopping) {
            kill();
        }
        disk.heal();
        slowUntilMicros = 0;
        hangsUntilMicros = 0;
        if (isUp()) {
            fuse.defuse();
            life.goOn();
        }
    }

    /** How often its servers have begun to wait for the disk of the log. */
    public long syncs() {
        return syncs;
    }

    long syncMicros() {
        syncs++;
        long most = options.syncMicrosMax();
        boolean slow = time.nowMicros() < slowUntilMicros;
        return Math.max(0, hangsUntilMicros - time.nowMicros())
                + dice.between(
                        20L, slow ? most * 200 : dice.oneIn(200) && !calm ? most * 100 : most);
    }

    void diskFailed(String what, IOException cause) {
        trace.line(life.name(), "ends: " + what + ": " + cause.getMessage());
        end(false);
    }

    private void end(boolean silently) {
        Incarnation ended = life;
        server = null;
        ended.end();
        network.ended(ended, silently);
    }

    /** What an action of the server threw. */
    private void failed(Throwable cause) {
        switch (cause) {
            case PowerFailure failure -> {
                trace.line(life.name(), failure.getMessage());
                crash();
            }
            case Violation violation -> throw violation;
            case StorageException refused ->
                    throw new Violation(
                            "a server starts on what its crash left", life.name(), refused);
            default -> throw new Violation("no bug shows itself", life.name(), cause);
        }
    }
}
