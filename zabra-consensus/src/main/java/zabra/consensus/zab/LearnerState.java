package zabra.consensus.zab;

import java.util.ArrayDeque;
import zabra.consensus.quorum.Roster;
import zabra.consensus.zab.handover.Leader;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.QuorumMessage;

/** One learner as its leader sees it: its stage, and what it has. */
final class LearnerState implements Leader.Learner {
    /** The stages of a learner, in their order. */
    enum Stage {
        /** It has not introduced itself. */
        CONNECTED,
        /** It waits for LEADERINFO. */
        INTRODUCED,
        /** It was sent LEADERINFO, and must answer with ACKEPOCH. */
        INVITED,
        /** It has answered, and waits to be synchronized. */
        PROMISED,
        /** Its last transaction is being looked for in the log. */
        LOCATING,
        /** It was sent NEWLEADER, and gets all proposals from then on. */
        SYNCHRONIZING,
        /** It has acknowledged NEWLEADER. */
        SYNCHRONIZED,
        /** It was sent UPTODATE. */
        SERVING
    }

    private final Link link;
    private final Roster roster;
    private final long since;
    private Stage stage = Stage.CONNECTED;
    private long heardAt;
    private long servingSince;

    private boolean invited;
    private Introduction introduction;
    private long lastZxid;

    private long sent;
    private long acked;
    private long ackedAt;
    private long overdue;
    private long overdueSince;

    private record SentPing(long round, long zxid, long sentMillis) {}

    private final LearnerLease lease = new LearnerLease();
    private final ArrayDeque<SentPing> pings = new ArrayDeque<>();

    /** The newest ping that it has answered, on either connection. */
    private SentPing answered = new SentPing(0, 0, Long.MIN_VALUE);

    // When it first and last answered on the election connection, since its link fell silent.
    private long bypassedSince;
    private long bypassedAt;

    LearnerState(Link link, Roster roster, long now) {
        this.link = link;
        this.roster = roster;
        since = now;
        bypassedSince = now;
        bypassedAt = now;
        heardAt = now;
    }

    Link link() {
        return link;
    }

    /** As operators see it, once it has said who it is. */
    LearnerView view() {
        boolean observer = !introduction.follower();
        return new LearnerView(
                link,
                introduction.sid(),
                isVoter(),
                observer,
                stage == Stage.SERVING,
                since,
                sent,
                observer ? sent : acked);
    }

    Stage stage() {
        return stage;
    }

    /** The learner enters a new stage. From now on it has to answer in time. */
    void enter(Stage next, long now) {
        stage = next;
        heardAt = now;
    }

    boolean isAtLeast(Stage other) {
        return stage.compareTo(other) >= 0;
    }

    @Override
    public boolean isIntroduced() {
        return isAtLeast(Stage.INTRODUCED);
    }

    @Override
    public boolean waitsForLog() {
        return stage == Stage.PROMISED || stage == Stage.LOCATING;
    }

    @Override
    public boolean isServing() {
        return stage == Stage.SERVING;
    }

    @Override
    public boolean supportsHandover() {
        return isServing() && isZabra();
    }

    @Override
    public LeaderPreference preference() {
        return introduction.preference();
    }

    void setPreference(LeaderPreference preference) {
        introduction = introduction.withPreference(preference);
    }

    @Override
    public long servingSince() {
        return servingSince;
    }

    @Override
    public long owesSince() {
        return Math.min(overdueSince(), unansweredSince());
    }

    @Override
    public void send(QuorumMessage message) {
        link.send(message);
    }

    void heard(long now) {
        heardAt = now;
    }

    long heardAt() {
        return heardAt;
    }

    /** It introduced itself. */
    void introduce(Introduction said) {
        introduction = said;
        stage = Stage.INTRODUCED;
    }

    /** It was sent LEADERINFO before this server led. */
    void setInvited() {
        invited = true;
    }

    boolean wasInvited() {
        return invited;
    }

    /** A message that is not allowed at this stage. */
    Breach unexpected(QuorumMessage message) {
        return Breach.unexpected(message, stage);
    }

    @Override
    public long sid() {
        return introduction.sid();
    }

    boolean isFollower() {
        return introduction.follower();
    }

    @Override
    public boolean isVoter() {
        return introduction.follower() && roster.isVoter(introduction.sid());
    }

    boolean isZabra() {
        return introduction.zabra();
    }

    boolean hasHeartbeats() {
        return introduction.heartbeats();
    }

    long acceptedEpoch() {
        return introduction.acceptedEpoch();
    }

    /** It accepted the epoch. Its history ends with {@code zxid}. */
    void promise(long zxid) {
        lastZxid = zxid;
        stage = Stage.PROMISED;
    }

    long lastZxid() {
        return lastZxid;
    }

    /**
     * The whole history was queued.
     *
     * @param committedTo the end of the transactions that were sent with commits; it has these when
     *     it acknowledges NEWLEADER
     * @param upTo the end of those without commits
     */
    void synchronizing(long committedTo, long upTo, long now) {
        acked = committedTo;
        sent = upTo;
        enter(Stage.SYNCHRONIZING, now);
    }

    /** From now on it must acknowledge proposals. */
    void serving(long now) {
        enter(Stage.SERVING, now);
        servingSince = now;
        overdue = sent;
        overdueSince = now;
    }

    void proposed(long zxid, long now) {
        if (overdue <= acked) {
            overdue = zxid;
            overdueSince = now;
        }
        sent = zxid;
    }

    /** The last proposal sent. */
    long sent() {
        return sent;
    }

    @Override
    public long acked() {
        return acked;
    }

    void acked(long zxid, long now) {
        acked = zxid;
        ackedAt = now;
        if (zxid >= overdue && sent > zxid) {
            overdue = sent;
            overdueSince = now;
        }
    }

    /**
     * The time since when an acknowledgement is missing, or later; {@link Long#MAX_VALUE} if none
     * is.
     */
    long overdueSince() {
        return stage == Stage.SERVING && isFollower() && overdue > acked
                ? overdueSince
                : Long.MAX_VALUE;
    }

    /** Since when it has acknowledged nothing, although it should; else {@link Long#MAX_VALUE}. */
    long stalledSince() {
        return Math.max(overdueSince(), ackedAt);
    }

    void pinged(long round, long zxid, long now) {
        pings.add(new SentPing(round, zxid, now));
    }

    /**
     * When the oldest ping without a reply on the link was sent; {@link Long#MAX_VALUE} for none.
     */
    long unansweredSince() {
        return pings.isEmpty() ? Long.MAX_VALUE : pings.element().sentMillis;
    }

    /**
     * It answered its oldest ping, on the link.
     *
     * @param zxid the one in the answer
     * @return false if there was no such ping with that zxid
     */
    boolean answered(long zxid) {
        SentPing ping = pings.poll();
        if (ping == null || ping.zxid != zxid) {
            return false;
        }
        noteAnswer(ping);
        return true;
    }

    /** It answered the ping of that round on the election connection. */
    void answeredOnElection(long round) {
        pings.stream().filter(ping -> ping.round == round).findFirst().ifPresent(this::noteAnswer);
    }

    /**
     * An answer came on the election connection. After a gap of that length, it counts as the
     * first.
     */
    void bypassed(long now, long gapMillis) {
        if (bypassedSince <= heardAt || now - bypassedAt >= gapMillis) {
            bypassedSince = now;
        }
        bypassedAt = now;
    }

    long bypassedSince() {
        return bypassedSince;
    }

    long bypassedAt() {
        return bypassedAt;
    }

    private void noteAnswer(SentPing ping) {
        answered = ping.round > answered.round ? ping : answered;
    }

    LearnerLease lease() {
        return lease;
    }

    /** The newest round of pings that it has answered; 0 before the first. */
    long answeredRound() {
        return answered.round;
    }

    /** When that ping was sent. The reply was made then or later. */
    long askedMillis() {
        return answered.sentMillis;
    }
}
