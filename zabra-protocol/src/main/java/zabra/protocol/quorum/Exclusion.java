package zabra.protocol.quorum;

/**
 * The servers with which a server elects no leader, after {@code zabra restore} has changed its
 * data. Their histories end after {@code after}, and in an epoch below {@code beforeEpoch}.
 *
 * @param own the end of this server's history as the command left it. The exclusion ends when that
 *     history changes
 */
public record Exclusion(HistoryEnd own, HistoryEnd after, long beforeEpoch) {
    public boolean excludes(HistoryEnd other) {
        return other.isAfter(after) && other.epoch() < beforeEpoch;
    }
}
