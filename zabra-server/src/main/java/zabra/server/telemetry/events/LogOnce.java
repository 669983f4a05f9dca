package zabra.server.telemetry.events;

import java.util.HashSet;
import java.util.Set;

/** Remembers what was logged once, so that it is not logged again. One thread. */
final class LogOnce {
    private final int max;
    private final Set<String> seen = new HashSet<>();

    /**
     * @param max the most names to keep; further ones count as seen, so that no log is flooded
     */
    LogOnce(int max) {
        this.max = max;
    }

    boolean isFirst(String name) {
        return seen.size() < max && seen.add(name);
    }
}
