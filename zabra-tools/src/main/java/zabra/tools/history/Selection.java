package zabra.tools.history;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The changes that an undo takes back. */
public final class Selection {
    /**
     * Changes of one session from one transaction to another, both included.
     *
     * @param onlyDeletes whether its other changes stay
     */
    record Part(long session, long firstZxid, long lastZxid, boolean onlyDeletes) {
        static Part of(ChangeRun deletes) {
            return new Part(deletes.session(), deletes.first().zxid(), deletes.last().zxid(), true);
        }
    }

    /** By session, and by first zxid: a loop has thousands of parts. */
    private final Map<Long, NavigableMap<Long, Part>> parts = new TreeMap<>();

    private final long firstZxid;

    Selection(List<Part> all) {
        for (Part part : all) {
            parts.computeIfAbsent(part.session(), _ -> new TreeMap<>())
                    .merge(part.firstZxid(), part, (a, b) -> a.lastZxid() > b.lastZxid() ? a : b);
        }
        firstZxid = all.stream().mapToLong(Part::firstZxid).min().orElseThrow();
    }

    Optional<Part> partOf(SortedChanges.Entry change) {
        return Optional.ofNullable(parts.get(change.session()))
                .map(ofSession -> ofSession.floorEntry(change.zxid()))
                .map(Map.Entry::getValue)
                .filter(part -> change.zxid() <= part.lastZxid())
                .filter(part -> !part.onlyDeletes() || change.kind() == SortedChanges.Kind.DELETE);
    }

    public boolean includes(SortedChanges.Entry change) {
        return partOf(change).isPresent();
    }

    public long firstZxid() {
        return firstZxid;
    }
}
