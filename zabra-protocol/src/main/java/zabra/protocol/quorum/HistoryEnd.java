package zabra.protocol.quorum;

/**
 * How far the history of a server reaches, in the order of votes: first the epoch, then the zxid.
 *
 * @param epoch the server's current epoch
 * @param zxid its last transaction; -1 if it has no data
 */
public record HistoryEnd(long epoch, long zxid) {
    public boolean isAfter(HistoryEnd other) {
        return epoch == other.epoch ? zxid > other.zxid : epoch > other.epoch;
    }
}
