package zabra.peer.replica;

import java.util.EnumMap;
import java.util.Map;
import zabra.peer.limits.Wait;
import zabra.peer.port.PeerEvents;

/** Reports how long the replica waits, from samples of its state. Replica thread only. */
final class WaitTimes {
    private record Running(long sinceMillis, long sampledMillis) {}

    private final PeerEvents events;
    private final Map<Wait, Running> running = new EnumMap<>(Wait.class);

    WaitTimes(PeerEvents events) {
        this.events = events;
    }

    /** Returns how long this wait has lasted; 0 if the replica does not wait. */
    long sample(Wait wait, boolean waits, long nowMillis) {
        Running before = running.remove(wait);
        if (!waits) {
            return 0;
        }
        long sinceMillis = before == null ? nowMillis : before.sinceMillis();
        running.put(wait, new Running(sinceMillis, nowMillis));
        if (before != null) {
            events.waited(wait, nowMillis - before.sampledMillis(), nowMillis - sinceMillis);
        }
        return nowMillis - sinceMillis;
    }
}
