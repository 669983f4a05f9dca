package zabra.tools.history;

import java.util.List;

/** The changes that an undo takes back. */
public record Selection(List<Part> parts) {
    /**
     * Changes of one session from one transaction to another, both included.
     *
     * @param onlyDeletes whether its other changes stay
     */
    public record Part(long session, long firstZxid, long lastZxid, boolean onlyDeletes) {
        static Part of(ChangeRun deletes) {
            return new Part(deletes.session(), deletes.first().zxid(), deletes.last().zxid(), true);
        }

        boolean includes(SortedChanges.Entry change) {
            return change.session() == session
                    && change.zxid() >= firstZxid
                    && change.zxid() <= lastZxid
                    && (!onlyDeletes || change.kind() == SortedChanges.Kind.DELETE);
        }
    }

    public boolean includes(SortedChanges.Entry change) {
        return parts.stream().anyMatch(part -> part.includes(change));
    }

    public long firstZxid() {
        return parts.stream().mapToLong(Part::firstZxid).min().orElseThrow();
    }
}
