package zabra.storage;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps the log from filling its volume. Only a snapshot lets {@link DiskRoom} delete a log, and
 * that snapshot needs room, too. So this class does two things:
 *
 * <ul>
 *   <li>It says how long a log may grow, so that the retained snapshots fit with their logs.
 *   <li>If the log still comes near the room of the next snapshot, the log waits. It waits only
 *       until the snapshot thread has done the work that it has. Then it goes on, whatever the
 *       result.
 * </ul>
 *
 * <p>Each method names its thread.
 */
public final class LogRoom {

    /**
     * The log waits this many {@linkplain Volume#floorBytes floors} early. A snapshot lacks the
     * transactions that are not applied, so a second one may be needed.
     */
    private static final int MARGIN_FLOORS = 4;

    /** A log is long if it takes more than this part of the room. */
    private static final int LONG_LOG_PARTS = 4;

    /** Snapshots are packed to this part of their size at best. */
    private static final int PACKED_PARTS_MAX = 20;

    /** What the log's writer does next. */
    public enum State {
        WRITES,
        /** It syncs, begins a new file, and calls {@link #askForSnapshot}. */
        NEEDS_SNAPSHOT,
        /** It waits until the replica has called {@link #answered}. */
        AWAITS_REPLICA,
        AWAITS_SNAPSHOT_THREAD
    }

    private final Volume volume;
    private final boolean hasSnapshots;
    private final Supplier<Optional<DiskRoom.Options>> options;
    private final StorageThreads threads;
    private volatile Runnable wakeReplica = () -> {};
    private volatile Runnable wakeWriter = () -> {};
    private volatile State state = State.WRITES;
    private volatile long treeBytes;

    /** How much smaller than the tree the last snapshot was. */
    private volatile long packedAwayBytes;

    private volatile long bytesMax = Long.MAX_VALUE;

    // Only the log thread uses these fields.
    private long grantedBytes;
    private boolean lacksFiles;

    /**
     * @param hasSnapshots whether the snapshots are on the volume of the log
     */
    LogRoom(
            Volume volume,
            boolean hasSnapshots,
            Supplier<Optional<DiskRoom.Options>> options,
            StorageThreads threads) {
        this.volume = volume;
        this.hasSnapshots = hasSnapshots;
        this.options = options;
        this.threads = threads;
    }

    /** Call it before the log is written. */
    public void wakeReplicaWith(Runnable wake) {
        wakeReplica = wake;
    }

    /** Call it before the log is written. */
    public void wakeWriterWith(Runnable wake) {
        wakeWriter = wake;
    }

    /** Any thread. */
    public State state() {
        return state;
    }

    // ---- the size of a log

    /** The size of the tree in a snapshot without compression. Replica thread. */
    public void setTreeBytes(long bytes) {
        treeBytes = bytes;
    }

    /** A compressed snapshot of the tree has this size. Any thread. */
    void packed(long fileBytes) {
        packedAwayBytes = Math.max(0, treeBytes - fileBytes);
    }

    /** The likely size of the next snapshot. Any thread. */
    public long nextSnapshotBytes() {
        long tree = treeBytes;
        return Math.max(tree - packedAwayBytes, tree / PACKED_PARTS_MAX);
    }

    /** The room that the next snapshot takes on the volume of the log. */
    long snapshotBytes() {
        return hasSnapshots ? nextSnapshotBytes() : 0;
    }

    /** A snapshot is due at the latest when the log has grown by this much. Any thread. */
    public long bytesMax() {
        return bytesMax;
    }

    /**
     * Gives an equal share of the room to each retained log, to one older log, and to the log that
     * is written during the next snapshot. Any thread that may list files.
     */
    void plan() {
        DiskRoom.Options now = options.get().orElse(null);
        if (now == null || !now.sizesLogs()) {
            bytesMax = Long.MAX_VALUE;
            return;
        }
        try {
            RoomUse use = volume.use(now.retain());
            long room = volume.freeBytes() - snapshotBytes() - marginBytes();
            long share = (room + use.unneededBytes()) / (now.retain() + 2L);
            // On a small disk, the server keeps fewer snapshots rather than write them all the
            // time.
            long worthIt = Math.min(nextSnapshotBytes(), room + use.olderBytes()) / LONG_LOG_PARTS;
            boolean fits = volume.freeBytes() + use.olderBytes() >= snapshotBytes();
            bytesMax =
                    fits ? Math.max(share, Math.max(worthIt, volume.floorBytes())) : Long.MAX_VALUE;
        } catch (IOException e) {
            // The last limit stays. A deletion reports a directory that cannot be listed.
        }
    }

    private long marginBytes() {
        return MARGIN_FLOORS * volume.floorBytes();
    }

    /** For a start: whether the log since the newest snapshot takes much of the room. */
    public boolean isLong() throws IOException {
        DiskRoom.Options now = options.get().orElse(null);
        if (now == null) {
            return false;
        }
        RoomUse use = volume.use(now.retain());
        return use.currentLogBytes()
                > Math.max(
                        volume.floorBytes(),
                        (volume.freeBytes() + use.ownBytes()) / LONG_LOG_PARTS);
    }

    // ---- the wait

    /**
     * Whether the log may take a transaction now. Otherwise {@link #state} says what follows. Log
     * thread.
     *
     * @param unwrittenBytes what the log has taken, and may not have written yet
     */
    public boolean admits(int txnBytes, long unwrittenBytes) throws IOException {
        if (grantedBytes < txnBytes) {
            State next = look(txnBytes + unwrittenBytes, txnBytes);
            // After a wait the log goes on for a while, even if the wait has freed nothing.
            long more = next == State.WRITES ? volume.stepBytes() : volume.floorBytes() / 2;
            grantedBytes = txnBytes + more;
            if (next != State.WRITES) {
                state = next;
                if (next == State.AWAITS_SNAPSHOT_THREAD) {
                    threads.inBackground(this::goOn);
                }
                return false;
            }
        }
        grantedBytes -= txnBytes;
        return true;
    }

    private State look(long bytes, int txnBytes) throws IOException {
        DiskRoom.Options now = options.get().orElse(null);
        if (now == null) {
            return State.WRITES;
        }
        if (lacksFiles) {
            lacksFiles = false;
            return State.NEEDS_SNAPSHOT;
        }
        long snapshot = snapshotBytes();
        long zeros = now.zerosBytes();
        long wanted = snapshot + marginBytes() + (long) MARGIN_FLOORS * txnBytes + zeros + bytes;
        long free = volume.freeBytes();
        if (free >= wanted) {
            return State.WRITES;
        }
        RoomUse use = volume.use(now.retain());
        long room = free + use.olderBytes();
        long forSnapshot = room + volume.unfinishedBytes();
        if (forSnapshot < wanted
                && forSnapshot >= snapshot
                && use.currentLogBytes() >= volume.floorBytes()) {
            return State.NEEDS_SNAPSHOT;
        }
        // An unfinished snapshot or saved copy frees room when it ends.
        return room - bytes - zeros < 2 * volume.floorBytes()
                ? State.AWAITS_SNAPSHOT_THREAD
                : State.WRITES;
    }

    /** The volume takes only a few more files. Log thread. */
    void lacksFiles() {
        lacksFiles = true;
        grantedBytes = 0;
        // A snapshot is due now: the next start needs a free file, even if no write follows.
        bytesMax = 0;
    }

    /** Whether the open log is too short to be worth a file of its own. Log thread. */
    public boolean isShort(long logBytes) {
        return logBytes < volume.floorBytes();
    }

    /** Log thread. */
    public void askForSnapshot() {
        volume.filesChanged();
        state = State.AWAITS_REPLICA;
        wakeReplica.run();
    }

    /** The replica has begun a snapshot, or cannot begin one. Replica thread. */
    public void answered() {
        state = State.AWAITS_SNAPSHOT_THREAD;
        threads.inBackground(this::goOn);
    }

    private void goOn() {
        state = State.WRITES;
        wakeWriter.run();
    }
}
