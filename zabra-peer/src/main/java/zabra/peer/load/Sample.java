package zabra.peer.load;

import zabra.protocol.HeapBytes;
import zabra.protocol.OpCode;

/**
 * A request, or a group of watch events, that stands for {@code weight} such ones.
 *
 * @param millis monotonic
 * @param path empty if it has none
 * @param requests more than 1 for a multi, 0 for events
 * @param bytes of the request and its reply
 * @param heapBytes as if it shared nothing
 */
public record Sample(
        long millis,
        ClientInfo client,
        OpCode op,
        String path,
        int requests,
        int bytes,
        double weight,
        int heapBytes) {
    private static final int OBJECT_BYTES = 104;

    /** One that stands only for itself. */
    static Sample of(
            long millis, ClientInfo client, OpCode op, String path, int requests, int bytes) {
        long heapBytes = OBJECT_BYTES + HeapBytes.of(path) + client.heapBytes();
        return new Sample(millis, client, op, path, requests, bytes, 1, (int) heapBytes);
    }

    /**
     * The chance of being sampled is proportional to this, so that large requests are not missed.
     */
    static int size(int requests, int bytes) {
        return Math.max(1, requests) + (bytes >> 10);
    }

    /** The size of everything that it stands for. */
    double totalSize() {
        return weight * size(requests, bytes);
    }

    Sample times(double factor) {
        return new Sample(millis, client, op, path, requests, bytes, weight * factor, heapBytes);
    }
}
