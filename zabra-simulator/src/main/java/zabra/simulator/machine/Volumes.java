package zabra.simulator.machine;

import java.util.List;
import java.util.Optional;
import zabra.simulator.world.Dice;
import zabra.storage.DiskRoom;
import zabra.storage.TxnLogOptions;

/**
 * The size of a server's disks, and the settings that decide what the server deletes.
 *
 * @param retain {@code autopurge.snapRetainCount}
 * @param sizesLogs false if the user has set {@code snapSizeLimitInKb}
 * @param logRoomBytes the room of a disk beside its snapshots; 0 for a disk without a size
 * @param spareFiles the same in files; 0 for any number
 * @param valueBytesMax the largest data of a znode
 */
public record Volumes(
        Purge purge,
        int retain,
        boolean sizesLogs,
        long logRoomBytes,
        int spareFiles,
        int valueBytesMax) {

    /** Some values fill more than a sector of a disk. */
    private static final int USUAL_VALUE_BYTES_MAX = 1_500;

    /** A disk has room for at least this many of the largest writes in its logs. */
    private static final int WRITES_MIN = 64;

    static final Volumes USUAL = new Volumes(Purge.REGULAR, 3, true, 0, 0, USUAL_VALUE_BYTES_MAX);

    /** The values of {@code autopurge.purgeInterval}. */
    public enum Purge {
        /** The server deletes files only when a disk runs short. */
        UNSET,
        /** It also purges after each snapshot. */
        REGULAR,
        /** It deletes nothing. */
        OFF
    }

    static Volumes draw(Dice dice) {
        Purge purge =
                dice.pick(List.of(Purge.UNSET, Purge.UNSET, Purge.UNSET, Purge.REGULAR, Purge.OFF));
        boolean small = purge != Purge.OFF && dice.oneIn(2);
        int valueBytesMax =
                dice.oneIn(small ? 2 : 8) ? dice.between(2_000, 12_000) : USUAL_VALUE_BYTES_MAX;
        return new Volumes(
                purge,
                dice.oneIn(4) ? dice.between(4, 6) : 3,
                !dice.oneIn(4),
                small ? (long) valueBytesMax * dice.between(WRITES_MIN, 2 * WRITES_MIN) : 0,
                small && dice.oneIn(3) ? dice.between(16, 30) : 0,
                valueBytesMax);
    }

    Optional<DiskRoom.Options> room(TxnLogOptions log) {
        return purge == Purge.OFF
                ? Optional.empty()
                : Optional.of(new DiskRoom.Options(retain, log.preallocateBytes(), sizesLogs));
    }
}
