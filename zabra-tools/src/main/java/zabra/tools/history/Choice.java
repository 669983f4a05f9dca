package zabra.tools.history;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.protocol.Zxid;

/**
 * The deletes that a user wants to take back: the value of {@code --accident}.
 *
 * @param all whether it includes all candidates
 * @param ids each is the first zxid of a run, or the id of a session for all its deletes
 */
public record Choice(boolean all, List<Long> ids) {
    public static final String ALL = "all";

    /** Leaves the choice to {@link Accidents}. */
    public static final Choice NONE = new Choice(false, List.of());

    @Override
    public String toString() {
        return Stream.concat(
                        all ? Stream.of(ALL) : Stream.empty(), ids.stream().map(Zxid::toString))
                .collect(Collectors.joining(","));
    }
}
