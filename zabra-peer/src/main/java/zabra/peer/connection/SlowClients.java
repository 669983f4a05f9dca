package zabra.peer.connection;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import zabra.peer.exchange.Mailbox;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;

/**
 * The connections of a lane that keep memory or wait for it. It keeps their sessions alive while
 * the server does not read their pings. It disconnects those that stall while others need their
 * memory. Lane thread only.
 */
public final class SlowClients implements Mailbox.SlowClientCheck {
    /** A client that reads or sends nothing for this long is not merely slow. */
    public static final long STALLED_MILLIS = 3_000;

    private final LaneMemory memory;
    private final Set<ClientConnection> connections = new LinkedHashSet<>();
    private volatile boolean any;

    SlowClients(LaneMemory memory) {
        this.memory = memory;
    }

    void add(ClientConnection connection) {
        if (connections.add(connection)) {
            any = true;
        }
    }

    void remove(ClientConnection connection) {
        connections.remove(connection);
    }

    @Override
    public boolean needsCheck() {
        return any;
    }

    @Override
    public void check(long eventBytesMax, int lanes) {
        for (ClientConnection connection : List.copyOf(connections)) {
            check(connection);
        }
        if (eventBytesMax != Long.MAX_VALUE) {
            dropEvents(eventBytesMax, lanes);
        }
        any = !connections.isEmpty();
    }

    private void check(ClientConnection connection) {
        ConnectionOutput output = connection.output;
        FlowControl flow = connection.flow();
        boolean delaysRequests = flow.isReceiving() && memory.allRequests.hasWaiters();
        if (output.stalledMillis() >= STALLED_MILLIS) {
            if (delaysRequests || isOutputNeeded() || !connection.isOpen()) {
                disconnect(connection, Limit.STALLED_READER);
            }
        } else if (flow.awaitsMemory()
                || flow.isDelayed()
                || output.isBlocked()
                || output.hasBacklog()) {
            // Output that is blocked but has moved lately counts as an answer.
            connection.renewIfPaused(output.isBlocked());
        } else if (!flow.isReceiving()) {
            connections.remove(connection);
        } else if (delaysRequests && flow.silentMillis() >= STALLED_MILLIS) {
            disconnect(connection, Limit.STALLED_SENDER);
        }
    }

    private boolean isOutputNeeded() {
        Account unread = memory.budget.of(MemoryKind.UNREAD);
        return memory.allReplies.hasWaiters()
                || memory.allReplies.used() > memory.budget.replyBytesMax()
                || unread.used() > 3 * unread.max();
    }

    /** Disconnects the clients that are furthest behind first. */
    private void dropEvents(long bytesMax, int lanes) {
        Account all = memory.budget.of(MemoryKind.EVENTS);
        List<ClientConnection> behind = new ArrayList<>(connections);
        behind.sort(Comparator.comparingLong(each -> -each.output.eventBytes()));
        long keptHere = behind.stream().mapToLong(each -> each.output.eventBytes()).sum();
        for (ClientConnection connection : behind) {
            // If this lane keeps little, the cause is in another one.
            if (all.used() <= bytesMax || keptHere <= bytesMax / (2L * lanes)) {
                return;
            }
            keptHere -= connection.output.eventBytes();
            disconnect(connection, Limit.EVENTS);
        }
    }

    private void disconnect(ClientConnection connection, Limit limit) {
        connection.disconnect(limit);
        memory.publish();
    }
}
