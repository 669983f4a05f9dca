package zabra.network.tls;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * Bounds the connections whose handshakes have not begun, and the heap that they keep. Not
 * thread-safe.
 */
final class WaitingRoom<T> {
    private record Share(String address, long bytes) {}

    private final class Address {
        /** Oldest first. */
        final SequencedSet<T> connections = new LinkedHashSet<>();

        long bytes;
    }

    private final int connectionsMax;
    private final long bytesMax;

    /** Oldest first. */
    private final SequencedMap<T, Share> shares = new LinkedHashMap<>();

    private final Map<String, Address> addresses = new HashMap<>();
    private long bytes;

    WaitingRoom(int connectionsMax, long bytesMax) {
        this.connectionsMax = connectionsMax;
        this.bytesMax = bytesMax;
    }

    /** Adds a connection, or more bytes of a known one. */
    void add(String address, T connection, int more) {
        shares.merge(
                connection,
                new Share(address, more),
                (old, _) -> new Share(address, old.bytes + more));
        Address own = addresses.computeIfAbsent(address, _ -> new Address());
        own.connections.add(connection);
        own.bytes += more;
        bytes += more;
    }

    int size() {
        return shares.size();
    }

    /** Does nothing for an unknown connection. */
    void remove(T connection) {
        Share share = shares.remove(connection);
        if (share == null) {
            return;
        }
        Address own = addresses.get(share.address);
        own.connections.remove(connection);
        own.bytes -= share.bytes;
        bytes -= share.bytes;
        if (own.connections.isEmpty()) {
            addresses.remove(share.address);
        }
    }

    /**
     * The connection that must go, if the room is too full. An address that has more than the
     * average loses its own oldest connection, so that its flood closes no other client.
     *
     * @param address whose connection has grown last
     */
    Optional<T> surplus(String address) {
        if (bytes <= bytesMax && shares.size() <= connectionsMax) {
            return Optional.empty();
        }
        Address own = addresses.get(address);
        boolean isGreedy =
                own != null && own.connections.size() > 1 && own.bytes * addresses.size() >= bytes;
        return Optional.of(isGreedy ? own.connections.getFirst() : oldestOfACrowdedAddress());
    }

    private T oldestOfACrowdedAddress() {
        if (shares.size() > addresses.size()) {
            for (Map.Entry<T, Share> each : shares.entrySet()) {
                if (addresses.get(each.getValue().address).connections.size() > 1) {
                    return each.getKey();
                }
            }
        }
        return shares.firstEntry().getKey();
    }
}
