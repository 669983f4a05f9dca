package zabra.peer.port;

import java.util.random.RandomGenerator;
import zabra.peer.durable.Journal;

/**
 * Everything that a peer needs from outside, except for sockets.
 *
 * @param random chooses the times of snapshots, and the clients that the throttle refuses
 */
public record PeerPorts(
        Clock clock,
        Journal journal,
        SnapshotPort snapshots,
        RandomGenerator random,
        PeerEvents events) {}
