package zabra.simulator.procedure;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** What the comparison of one procedure has found. */
public record Verdict(Optional<Fault> fault, Map<Count, Long> counts) {
    /** Zabra has done worse than ZooKeeper's rule, and no exception explains that. */
    public record Fault(Count kind, String what) {
        @Override
        public String toString() {
            return kind.text() + ": " + what;
        }
    }

    /** What the summary counts. All but the writes count a procedure at most once. */
    public enum Count {
        WRITES("writes that both rules have acknowledged"),
        KEPT_BY_ZABRA("of these, Zabra serves at the end"),
        KEPT_BY_ZOOKEEPER("of these, ZooKeeper's rule serves at the end"),
        ZABRA_SERVES("procedures after which all running servers of Zabra serve"),
        ZOOKEEPER_SERVES("the same with ZooKeeper's rule"),
        ZABRA_KEEPS_MORE("procedures after which Zabra serves a write that ZooKeeper's rule lacks"),
        LATE("procedures in which Zabra serves only after a longer wait"),
        WAIT("exception: a wait for a named voter that may have more"),
        WAIT_FOR_SERVER("of these, that voter serves with other members, and has no more yet"),
        FOREIGN("exception: a foreign disk stays out"),
        WRITES_STAY_OUT("of these, writes that ZooKeeper's rule serves stay out with that disk"),
        LOSS("fault: Zabra lacks a write that ZooKeeper's rule keeps"),
        OUTAGE("fault: Zabra does not serve where ZooKeeper's rule serves"),
        OUTAGE_WITH_OTHER_LISTS("fault: an outage while the servers have different members"),
        TAKEOVER("fault: a restored copy replaces the tree of its original"),
        CRASH("fault: a server or a client fails");

        private final String text;

        Count(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    static Verdict of(Optional<Fault> fault, Map<Count, Long> counts) {
        Map<Count, Long> all = new EnumMap<>(Count.class);
        all.putAll(counts);
        fault.ifPresent(found -> all.put(found.kind, 1L));
        return new Verdict(fault, all);
    }

    public long count(Count count) {
        return counts.getOrDefault(count, 0L);
    }
}
