package zabra.peer.exchange;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import zabra.peer.access.AccessControl;
import zabra.peer.access.Need;
import zabra.peer.limits.Limit;
import zabra.protocol.HeapBytes;
import zabra.tree.watch.EventType;
import zabra.tree.watch.Watcher;

/**
 * Applies the access rules to watch events. While rules are on trial, it keeps the refused events,
 * and sends them if the rules revert. Otherwise a wrong rule would leave a client waiting for ever.
 * The caller holds the tree lock.
 */
public final class EventGate {
    private static final int CLIENT_EVENTS_MAX = 10_000;
    private static final int EVENT_BYTES = 200;

    private record Event(EventType type, String path) {
        long heapBytes() {
            return EVENT_BYTES + HeapBytes.of(path);
        }
    }

    /** The events that one connection has missed. */
    private static final class Held {
        final Set<Event> events = new LinkedHashSet<>();
        long bytes;
    }

    private final AccessControl access;
    private final long bytesMax;
    private final Map<ClientHandle, Held> held = new LinkedHashMap<>();
    private long bytes;

    public EventGate(AccessControl access, long budgetBytes) {
        this.access = access;
        this.bytesMax = budgetBytes / 32;
    }

    /** Whether the connection gets this event now. */
    public boolean passes(Watcher watcher, EventType type, String path) {
        if (access.state().isIdle()) {
            return true;
        }
        ClientHandle client = (ClientHandle) watcher;
        if (client.access(access, client.identities()).admitsEvent(path)) {
            return true;
        }
        if (access.state().stored().trial().isPresent()) {
            hold(client, new Event(type, path));
        }
        return false;
    }

    private synchronized void hold(ClientHandle client, Event event) {
        Held own = held.getOrDefault(client, new Held());
        // A repeated event moves to the end, so that the last event of a path tells its state.
        long more = own.events.remove(event) ? 0 : event.heapBytes();
        // A connection leaves an eighth of its room, so that its flood disconnects no other.
        long ownBytesMax = (bytesMax - (bytes - own.bytes)) / 8 * 7;
        if (own.events.size() >= CLIENT_EVENTS_MAX
                || (more > 0 && own.bytes + more > ownBytesMax)) {
            // The client learns that it may have missed events.
            client.disconnect(Limit.HELD_EVENTS);
            return;
        }
        held.put(client, own);
        own.events.add(event);
        own.bytes += more;
        bytes += more;
    }

    /** The connection is closed, and has no watches any more. */
    public synchronized void remove(ClientHandle client) {
        Held own = held.remove(client);
        if (own != null) {
            bytes -= own.bytes;
        }
    }

    /**
     * The rules have changed. Sends the kept events that they allow, and drops the others. Replica
     * thread, under the write side of the tree lock.
     */
    public synchronized void release(long zxid) {
        held.forEach((client, own) -> {
            for (Event event : own.events) {
                if (!client.isGone()
                        && client.access(access, client.identities())
                                .allows(event.path, Need.WATCH)) {
                    client.event(event.type, event.path, zxid);
                }
            }
        });
        clear();
    }

    public synchronized void clear() {
        held.clear();
        bytes = 0;
    }
}
