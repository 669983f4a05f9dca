package zabra.consensus.zab.handover;

import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.Prepare;

/**
 * What a learner does when its leader hands over.
 *
 * @param leader the present leader
 * @param epoch the present epoch
 */
public record LeaderChange(Server server, long leader, long epoch) {
    /**
     * The leader announces its successor. A voter stores the next epoch for it.
     *
     * @return false if the message is not allowed now; nothing was done then
     */
    public boolean prepare(Prepare message) {
        Server.Log log = server.history();
        if (message.successor() == leader
                || !server.roster().isVoter(message.successor())
                || message.epoch() != epoch + 1
                || message.epoch() > Server.EPOCH_MAX
                || log.hasSteps()) {
            return false;
        }
        boolean reserves = server.roster().votes() && message.epoch() > log.acceptedEpoch();
        if (reserves) {
            log.storeAcceptedEpoch(message.epoch());
        }
        server.expectLeader(message.successor(), reserves ? message.epoch() : 0);
        return true;
    }

    /**
     * The leader hands over, which ends the calling phase. This server must have delivered all
     * transactions of the epoch, and the successor must also have them on disk.
     *
     * @return false if the message is not allowed now; nothing was done then
     */
    public boolean handOver(HandOver message) {
        Server.Log log = server.history();
        long next = message.successor();
        boolean complete =
                message.zxid() == log.lastLogged()
                        && message.zxid() == log.delivered()
                        && !log.hasSteps()
                        && (next != server.sid() || log.isDurable());
        if (!complete || !server.roster().isVoter(next)) {
            return false;
        }
        server.change(message);
        return true;
    }
}
