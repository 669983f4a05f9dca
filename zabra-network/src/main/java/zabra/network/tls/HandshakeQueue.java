package zabra.network.tls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The order in which waiting connections begin their handshakes. Not thread-safe.
 *
 * <p>The queue first chooses an address, so that many connections give an address no advantage. It
 * then chooses a connection of that address. Both choices alternate between the newest and a random
 * one. The newest has the most time left, and the random choice lets no connection starve. The
 * oldest would be the worst choice: in a long queue its client is about to give up.
 */
final class HandshakeQueue<T> {
    /** Addresses or connections, oldest first. */
    private final class Line<E> {
        final List<E> waiting = new ArrayList<>();
        private boolean newestIsNext = true;

        E takeNext() {
            int index = newestIsNext ? waiting.size() - 1 : random.nextInt(waiting.size());
            newestIsNext = !newestIsNext;
            return waiting.remove(index);
        }
    }

    private final RandomGenerator random;
    private final Line<String> addresses = new Line<>();
    private final Map<String, Line<T>> connections = new HashMap<>();
    private int size;

    HandshakeQueue(RandomGenerator random) {
        this.random = random;
    }

    boolean isEmpty() {
        return connections.isEmpty();
    }

    int size() {
        return size;
    }

    void add(String address, T connection) {
        if (!connections.containsKey(address)) {
            connections.put(address, new Line<>());
            addresses.waiting.add(address);
        }
        connections.get(address).waiting.add(connection);
        size++;
    }

    /** The connection must be in the queue. */
    void remove(String address, T connection) {
        List<T> own = connections.get(address).waiting;
        if (own.remove(connection)) {
            size--;
        }
        if (own.isEmpty()) {
            connections.remove(address);
            addresses.waiting.remove(address);
        }
    }

    /** Removes the connection that begins next. The queue must not be empty. */
    T takeNext() {
        String address = addresses.takeNext();
        Line<T> own = connections.get(address);
        T next = own.takeNext();
        size--;
        if (own.waiting.isEmpty()) {
            connections.remove(address);
        } else {
            // An address that was just chosen is no longer the newest.
            addresses.waiting.addFirst(address);
        }
        return next;
    }
}
