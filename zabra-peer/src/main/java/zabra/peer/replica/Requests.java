package zabra.peer.replica;

import zabra.consensus.Consensus;

/**
 * The parts of a replica that accept requests.
 *
 * @param leader null for a single server
 */
record Requests(
        Proposer proposer,
        WaitingRequests waiting,
        LeaderLink leader,
        OwnWrites own,
        Handshakes handshakes,
        ClientRequests clients) {

    static Requests of(
            ReplicaParts parts, ReplicaOptions options, Consensus consensus, LeaderLink leader) {
        Proposer proposer = new Proposer(parts, consensus);
        WaitingRequests waiting = new WaitingRequests(parts, proposer);
        OwnWrites own = new OwnWrites(parts, proposer, waiting);
        Handshakes handshakes = new Handshakes(parts, options, proposer, waiting, own, leader);
        ClientRequests clients =
                new ClientRequests(parts, options, proposer, waiting, handshakes, leader);
        return new Requests(proposer, waiting, leader, own, handshakes, clients);
    }
}
