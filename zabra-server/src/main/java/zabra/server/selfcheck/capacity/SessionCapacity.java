package zabra.server.selfcheck.capacity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.network.client.ClientListener;
import zabra.peer.Peer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.limits.MemoryKind;
import zabra.peer.tenant.ActiveLimit;
import zabra.peer.tenant.Resource;
import zabra.tree.Ranked;
import zabra.tree.watch.Watcher;

/** Compares the watches and ephemerals of this server's clients with their limits. Any thread. */
record SessionCapacity(Peer peer, ClientListener listener) {
    /** Watches that fill a smaller part of a request are not reported. */
    private static final int REQUEST_PARTS = 64;

    List<Usage> measure(long requestBytesMax) {
        List<Usage> all = new ArrayList<>();
        for (Ranked<Long> session :
                peer.watches().longWatchLists(requestBytesMax / REQUEST_PARTS)) {
            all.add(
                    new Usage(
                            CapacityKind.SESSION_WATCHES,
                            Usage.session(session.key()),
                            session.amount(),
                            requestBytesMax));
        }
        Watcher largest = peer.watches().largest();
        if (largest != null) {
            all.add(
                    new Usage(
                            CapacityKind.WATCH_MEMORY,
                            Usage.session(largest.sessionId()),
                            peer.watches().heapBytes(),
                            peer.budget().of(MemoryKind.WATCHES).max()));
        }
        for (ActiveLimit limit : peer.limits().current().limits()) {
            tenant(limit, Resource.EPHEMERALS, CapacityKind.TENANT_EPHEMERALS).ifPresent(all::add);
            tenant(limit, Resource.WATCHES, CapacityKind.TENANT_WATCHES).ifPresent(all::add);
        }
        return all;
    }

    private Optional<Usage> tenant(ActiveLimit limit, Resource resource, CapacityKind kind) {
        long max = limit.rule().max().getOrDefault(resource, 0L);
        long total = limit.used().get(resource);
        if (max == 0 || total == 0 || !limit.rule().enforced()) {
            return Optional.empty();
        }
        String under = " under the limit " + limit.rule().name();
        if (!limit.rule().perSession()) {
            return Optional.of(new Usage(kind, "all sessions" + under, total, max));
        }
        Usage nearest = null;
        for (ClientConnection connection : listener.connections()) {
            long used = connection.limits().used(limit, resource);
            if (used > (nearest == null ? 0 : nearest.used())) {
                nearest =
                        new Usage(
                                kind,
                                "session " + Usage.session(connection.sessionId()) + under,
                                used,
                                max);
            }
        }
        return Optional.ofNullable(nearest);
    }
}
