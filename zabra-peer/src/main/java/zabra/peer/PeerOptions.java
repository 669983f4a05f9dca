package zabra.peer;

import zabra.peer.exchange.Extensions;
import zabra.peer.limits.AdmissionLimits;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.RequestLimits;
import zabra.peer.replica.ReplicaOptions;

/** The settings of a peer, grouped by the part that uses them. */
public record PeerOptions(
        ReplicaOptions replica,
        RequestLimits requests,
        AdmissionLimits admission,
        ConnectionThrottle.Options throttle,
        MemoryLimits memory,
        Extensions.Options extensions) {
    /** The defaults of a server with the given tick. */
    public static PeerOptions defaults(int tickMillis) {
        return new PeerOptions(
                ReplicaOptions.of(tickMillis, 100_000),
                RequestLimits.DEFAULT,
                new AdmissionLimits(2 * tickMillis, 20 * tickMillis, 100L << 20),
                ConnectionThrottle.Options.OFF,
                MemoryLimits.ofHeap(1L << 30),
                Extensions.Options.NONE);
    }

    /** The same with another memory budget. */
    public PeerOptions with(MemoryLimits other) {
        return new PeerOptions(replica, requests, admission, throttle, other, extensions);
    }

    /** The same with other extensions. */
    public PeerOptions with(Extensions.Options other) {
        return new PeerOptions(replica, requests, admission, throttle, memory, other);
    }
}
