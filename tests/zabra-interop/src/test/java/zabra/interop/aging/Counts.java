package zabra.interop.aging;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** How often each thing has really happened in a run. Thread-safe. */
final class Counts {
    enum Of {
        SESSIONS,
        SESSIONS_LEFT_TO_EXPIRE,
        SESSIONS_THAT_CHANGED_THE_SERVER,
        SESSIONS_WITH_TLS_AND_KERBEROS,
        WATCHES,
        ELECTIONS,
        SNAPSHOTS,
        PURGED_SNAPSHOTS,
        RENEWED_CERTIFICATES,
        CHANGED_LIMITS,
        CHANGED_RULES,
        REFUSED_READS,
        FILES_OF_THE_BACKUP
    }

    private final Map<Of, Long> counts = new ConcurrentSkipListMap<>();

    void add(Of what, long count) {
        counts.merge(what, count, Long::sum);
    }

    long get(Of what) {
        return counts.getOrDefault(what, 0L);
    }
}
