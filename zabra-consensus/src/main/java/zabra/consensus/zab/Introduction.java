package zabra.consensus.zab;

import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.FollowerInfo;
import zabra.protocol.quorum.QuorumMessage.ObserverInfo;

/**
 * The first message of a learner, after it was checked.
 *
 * @param sid its number; negative if it has none
 * @param follower whether it acknowledges proposals; an observer does not
 * @param zabra whether it is Zabra, and not ZooKeeper
 * @param heartbeats whether both sides support the fast failover
 * @param acceptedEpoch the greatest epoch that it has accepted
 */
record Introduction(
        long sid,
        boolean follower,
        boolean zabra,
        boolean heartbeats,
        long acceptedEpoch,
        LeaderPreference preference) {
    Introduction withPreference(LeaderPreference other) {
        return new Introduction(sid, follower, zabra, heartbeats, acceptedEpoch, other);
    }

    /** The first message of this server. */
    static QuorumMessage by(PhaseContext member, boolean observes) {
        long acceptedEpoch = member.history().acceptedEpoch();
        return observes
                ? new ObserverInfo(acceptedEpoch, infoOf(member))
                : new FollowerInfo(acceptedEpoch, infoOf(member));
    }

    static LearnerInfo infoOf(PhaseContext member) {
        return LearnerInfo.ofZabra(
                member.options().sid(),
                member.roster().current().version(),
                member.failover().isEnabled(),
                member.preferences().own());
    }

    /**
     * @param anonymous the number for a server that has none
     */
    static Introduction of(QuorumMessage message, PhaseContext member, long anonymous)
            throws Breach {
        return switch (message) {
            case FollowerInfo m -> of(m.info(), true, m.acceptedEpoch(), member, anonymous);
            case ObserverInfo m -> of(m.info(), false, m.acceptedEpoch(), member, anonymous);
            default ->
                    throw new Breach("its first message is " + message.getClass().getSimpleName());
        };
    }

    private static Introduction of(
            LearnerInfo info,
            boolean follower,
            long acceptedEpoch,
            PhaseContext member,
            long anonymous)
            throws Breach {
        if (info.protocolVersion() < LearnerInfo.PROTOCOL_VERSION) {
            throw new Breach("it speaks protocol " + info.protocolVersion() + ", which is too old");
        }
        if (info.configVersion() > member.roster().now().latest().version()) {
            throw new Breach("its configuration is newer than this server's");
        }
        // There must be one greater epoch left for this server.
        if (acceptedEpoch < -1 || acceptedEpoch >= PhaseContext.EPOCH_MAX) {
            throw new Breach(
                    "it has accepted epoch " + acceptedEpoch + ", which is the last possible one");
        }
        if (info.hasSid() && (info.sid() < 0 || info.sid() == member.options().sid())) {
            throw new Breach("it claims to be server " + info.sid() + ": check its myid");
        }
        long sid = info.hasSid() ? info.sid() : anonymous;
        boolean heartbeats = info.heartbeats() && member.failover().isEnabled();
        return new Introduction(
                sid,
                follower,
                info.zabra(),
                heartbeats,
                // An empty ZooKeeper with db.autocreate=false reports -1.
                Math.max(0, acceptedEpoch),
                info.preference());
    }
}
