package zabra.protocol.quorum;

import java.util.Optional;

/**
 * The servers with which a server elects no leader, after {@code zabra restore} has changed its
 * data. Their histories end after {@code after}, and in an epoch below {@code beforeEpoch}.
 *
 * @param own the end of this server's history as the command left it. The exclusion ends when that
 *     history changes
 * @param earlier a further range: the exclusion that the same history had before the restore, or
 *     the servers that an exact restore may have left out
 */
public record Exclusion(
        HistoryEnd own, HistoryEnd after, long beforeEpoch, Optional<Exclusion> earlier) {
    public Exclusion(HistoryEnd own, HistoryEnd after, long beforeEpoch) {
        this(own, after, beforeEpoch, Optional.empty());
    }

    public boolean excludes(HistoryEnd other) {
        return (other.isAfter(after) && other.epoch() < beforeEpoch)
                || (earlier.isPresent() && earlier.get().excludes(other));
    }
}
