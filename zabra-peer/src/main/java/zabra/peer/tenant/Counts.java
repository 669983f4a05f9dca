package zabra.peer.tenant;

import java.util.concurrent.atomic.AtomicLongArray;

/** One number for each {@link Resource}. Thread-safe. */
public final class Counts {
    private final AtomicLongArray values = new AtomicLongArray(Resource.values().length);

    public long get(Resource resource) {
        return values.get(index(resource));
    }

    void add(Resource resource, long change) {
        values.addAndGet(index(resource), change);
    }

    @SuppressWarnings("EnumOrdinal") // The index is not stored anywhere.
    private static int index(Resource resource) {
        return resource.ordinal();
    }
}
