package zabra.client.recipes;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The name of a znode in the queue of a lock: {@code _c_<uuid>-<marker><sequence>}, as in Curator.
 */
record Ticket(String name, Kind kind, long sequence) {
    private static final int DIGITS = 10;

    /** What the owner waits for. */
    enum Kind {
        LOCK("lock-"),
        LEADER("latch-"),
        PERMIT("lease-"),
        READ("__READ__"),
        WRITE("__WRIT__");

        private final String marker;

        Kind(String marker) {
            this.marker = marker;
        }

        String newPrefix(RandomGenerator random) {
            return "_c_" + new UUID(random.nextLong(), random.nextLong()) + "-" + marker;
        }
    }

    /** Null for any other name. */
    static @Nullable Ticket parse(String name) {
        int start = name.length() - DIGITS;
        for (Kind kind : Kind.values()) {
            if (name.startsWith(kind.marker, start - kind.marker.length())) {
                try {
                    return new Ticket(name, kind, Long.parseLong(name, start, name.length(), 10));
                } catch (NumberFormatException e) {
                    return null;
                }
            }
        }
        return null;
    }

    /** The first ticket of a queue; null if it is empty. */
    static @Nullable Ticket first(List<String> names) {
        return names.stream()
                .map(Ticket::parse)
                .filter(Objects::nonNull)
                .min(Comparator.comparingLong(Ticket::sequence))
                .orElse(null);
    }

    /** Whether the parent's counter had not reached its end. After that, numbers give no order. */
    boolean isOrdered() {
        return sequence >= 0 && sequence < Integer.MAX_VALUE;
    }

    /** The nearest ticket that must go before this one has the lock; null if there is none. */
    @Nullable Ticket blocker(List<String> names) {
        Ticket nearest = null;
        for (String each : names) {
            Ticket other = parse(each);
            if (other != null
                    && waitsFor(other)
                    && (nearest == null || other.sequence > nearest.sequence)) {
                nearest = other;
            }
        }
        return nearest;
    }

    /** How many tickets this one waits for. */
    long countBlockers(List<String> names) {
        return names.stream()
                .map(Ticket::parse)
                .filter(other -> other != null && waitsFor(other))
                .count();
    }

    private boolean waitsFor(Ticket other) {
        return other.sequence < sequence && (kind != Kind.READ || other.kind != Kind.READ);
    }
}
