package zabra.consensus.zab;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Checksum;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.LeaderInfo;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.PastDigest;
import zabra.protocol.txn.Txn;

/** One machine, and all that it asks for, in order and in words. Nothing happens by itself. */
final class Recorder implements EnsembleEffects {
    static final int TICK = 1_000;
    static final int INIT_LIMIT = 10;
    static final int SYNC_LIMIT = 5;

    final Membership membership;
    final Zab zab;
    private final long sid;

    /** What digests may be held against; -1 before anything was said. */
    long comparableAfter = -1;

    /** How far the epoch in the votes for a leader is below this server's. */
    int epochsBehind;

    final FixedAnswers answers = new FixedAnswers();

    /** What operators were told. */
    final List<LostLearner> lost = new ArrayList<>();

    /** When a quorum last confirmed the leader, as the replica was told. */
    long lease = Long.MIN_VALUE;

    /** The members in the last NEWLEADER. */
    String newLeaderConfig;

    Notification lastVote;

    /** What was sent on election connections instead of links, each after its receiver. */
    final List<String> leaseMessages = new ArrayList<>();

    private List<String> asked = new ArrayList<>();
    private List<String> told = new ArrayList<>();
    private List<String> votes = new ArrayList<>();
    private long now = 50_000;
    private int links;

    /** One of three voters and an observer, 4. */
    Recorder(long sid, ZabState state) {
        this(sid, state, ZabOptions.COUNTER_MAX);
    }

    Recorder(long sid, ZabState state, long lastCounter) {
        this(sid, state, options -> options.withLastCounter(lastCounter));
    }

    Recorder(long sid, ZabState state, UnaryOperator<ZabOptions> settings) {
        this.sid = sid;
        List<Member> members = new ArrayList<>();
        for (int other = 1; other <= 4; other++) {
            String role = other <= 3 ? "participant" : "observer";
            members.add(Member.parse(other, "host" + other + ":1:2:" + role));
        }
        membership = Membership.majority(0, members);
        ZabOptions options =
                settings.apply(ZabOptions.of(sid, membership, TICK, INIT_LIMIT, SYNC_LIMIT));
        zab = new Zab(options, state, this, answers);
        zab.time(now);
    }

    static long z(long epoch, long counter) {
        return Zxid.of(epoch, counter);
    }

    static Proposal txn(long epoch, long counter) {
        long zxid = z(epoch, counter);
        return new Proposal(zxid, Zxid.toString(zxid).getBytes(StandardCharsets.UTF_8));
    }

    /** A real transaction, for code that looks into it. */
    static Proposal logged(long zxid, Txn txn) {
        JuteWriter out = new JuteWriter();
        new LoggedTxn(1, 1, zxid, 0, txn).write(out);
        return new Proposal(zxid, out.toByteArray());
    }

    static Membership voters(long version, long... sids) {
        return Membership.majority(
                version,
                LongStream.of(sids).mapToObj(sid -> Ensemble.member(sid, "participant")).toList());
    }

    /** The settings of a server that begins with this membership, which may change. */
    static UnaryOperator<ZabOptions> changing(Membership first) {
        return options ->
                ZabOptions.of(options.sid(), first, TICK, INIT_LIMIT, SYNC_LIMIT)
                        .withReconfiguration();
    }

    static UnaryOperator<ZabOptions> withTiming(ZabOptions.Timing timing) {
        return usual ->
                new ZabOptions(
                        usual.sid(),
                        usual.membership(),
                        usual.reconfig(),
                        timing,
                        usual.sync(),
                        usual.lastCounter());
    }

    /** The transaction that proposes a membership. */
    static Proposal reconfig(Membership next) {
        Slice text = Slice.of(next.text().getBytes(StandardCharsets.UTF_8));
        return logged(
                next.version(), new Txn.SetData(OpCode.RECONFIG, "/zookeeper/config", text, -1));
    }

    static Checksum checksum(Proposal proposal) {
        CRC32C crc = new CRC32C();
        crc.update(proposal.txn().toByteArray());
        return new Checksum(proposal.zxid(), (int) crc.getValue());
    }

    /** What was asked for since the last call; votes are left out. */
    List<String> asked() {
        List<String> taken = asked;
        asked = new ArrayList<>();
        return taken;
    }

    /** What else the replica was told since the last call. */
    List<String> told() {
        List<String> taken = told;
        told = new ArrayList<>();
        return taken;
    }

    /** The votes that were sent since the last call. */
    List<String> votes() {
        List<String> taken = votes;
        votes = new ArrayList<>();
        return taken;
    }

    /** Forgets what was asked, told and voted so far. */
    void forget() {
        asked();
        told();
        votes();
    }

    long now() {
        return now;
    }

    void pass(long millis) {
        now += millis;
        zab.time(now);
    }

    /** Runs until then, called when it wants to be. */
    void passStepwise(long millis) {
        long end = now + millis;
        while (Math.min(end, zab.nextMillis()) < end) {
            now = Math.max(now, zab.nextMillis());
            zab.time(now);
        }
        now = end;
        zab.time(now);
    }

    /** Follows 3, which 2 follows, too; the link is dialed. */
    RecordedLink follow() {
        zab.start();
        return follow(3, 2);
    }

    /** While it looks, it hears of that leader and its follower; the link is dialed. */
    RecordedLink follow(long leader, long follower) {
        vote(follower, PeerState.FOLLOWING, leader, 1);
        vote(leader, PeerState.LEADING, leader, 1);
        return dialed(leader);
    }

    RecordedLink dialed(long leader) {
        RecordedLink link = new RecordedLink();
        zab.onDialed(leader, link);
        return link;
    }

    void vote(long from, PeerState state, long leader, long round) {
        long epoch = state == PeerState.LOOKING ? 0 : zab.currentEpoch() - epochsBehind;
        zab.onVote(from, Notification.of(state, leader, 0, round, epoch, membership.text()));
    }

    /** Leads, elected by all. */
    void lead(long lastZxid, long currentEpoch) {
        zab.start();
        for (long other = 1; other <= 3; other++) {
            if (other != sid) {
                zab.onVote(
                        other,
                        Notification.of(
                                PeerState.LOOKING,
                                sid,
                                lastZxid,
                                1,
                                currentEpoch,
                                membership.text()));
            }
        }
        zab.time(now);
    }

    /** Follows 3, and has accepted the epoch that it offers. */
    RecordedLink promise(LeaderInfo info) {
        RecordedLink link = follow();
        link.says(info);
        zab.onAcceptedEpochStored(info.epoch());
        forget();
        return link;
    }

    static LeaderInfo offer(long epoch) {
        return new LeaderInfo(epoch, LearnerInfo.PROTOCOL_VERSION, true);
    }

    /** Serves in epoch 2 under a Zabra leader. Of a machine whose history ends at 1:2. */
    RecordedLink serve(QuorumMessage... beforeUpToDate) {
        RecordedLink link = promise(offer(2));
        link.says(new Diff(z(1, 2)), new NewLeader(2, membership.text()));
        zab.onCurrentEpochStored(2);
        link.says(beforeUpToDate);
        link.says(new UpToDate());
        forget();
        return link;
    }

    /** Somebody connects, and says who it is. */
    RecordedLink connect(long other, long acceptedEpoch, boolean zabra) {
        return connect(
                other,
                acceptedEpoch,
                zabra
                        ? LearnerInfo.ofZabra(other, 0, false, LeaderPreference.NORMAL)
                        : LearnerInfo.of(other, 0));
    }

    RecordedLink connect(long other, long acceptedEpoch, LearnerInfo info) {
        RecordedLink link = new RecordedLink();
        zab.onAccepted(link);
        link.says(
                other == 4
                        ? new QuorumMessage.ObserverInfo(acceptedEpoch, info)
                        : new QuorumMessage.FollowerInfo(acceptedEpoch, info));
        return link;
    }

    /**
     * Leads; epoch 2 is promised by server 1, whose link this is, and on this disk. Of a machine
     * whose history ends at 1:2.
     */
    RecordedLink gather(boolean zabra) {
        lead(z(1, 2), 1);
        RecordedLink first = connect(1, 1, zabra);
        zab.onAcceptedEpochStored(2);
        asked();
        return first;
    }

    /** Goes on from there until epoch 2 is established with server 1; the ping is answered. */
    RecordedLink establish(boolean zabra) {
        RecordedLink first = gather(zabra);
        first.says(new QuorumMessage.AckEpoch(z(1, 2), 1));
        zab.onCurrentEpochStored(2);
        first.says(new QuorumMessage.Ack(z(2, 0)));
        first.says(new QuorumMessage.Ack(z(2, 0)));
        pass(0);
        first.says(new QuorumMessage.PingReply(z(2, 0), List.of()));
        asked();
        return first;
    }

    /** A Zabra server joins that epoch. It has the history up to 1:2. */
    RecordedLink join(long other) {
        RecordedLink link = connect(other, 1, true);
        link.says(new AckEpoch(z(1, 2), 1), new Ack(z(2, 0)));
        forget();
        return link;
    }

    final class RecordedLink implements Link {
        private final String name = "link" + ++links;

        Optional<String> whyClosed = Optional.empty();

        /** Messages from the other side. */
        void says(QuorumMessage... messages) {
            for (QuorumMessage message : messages) {
                zab.onMessage(this, message);
            }
        }

        @Override
        public void send(QuorumMessage message) {
            asked.add(name + " " + words(message));
            if (message instanceof NewLeader(_, String config)) {
                newLeaderConfig = config;
            }
        }

        @Override
        public void sendHistory(long after, long upTo) {
            asked.add(name + " history " + Zxid.toString(after) + ".." + Zxid.toString(upTo));
        }

        @Override
        public void close() {
            asked.add(name + " close");
        }

        @Override
        public Optional<String> whyClosed() {
            return whyClosed;
        }
    }

    private static String words(QuorumMessage message) {
        return switch (message) {
            case Proposal m -> "PROPOSAL " + Zxid.toString(m.zxid());
            case QuorumMessage.Commit m -> "COMMIT " + Zxid.toString(m.zxid());
            case QuorumMessage.Inform m -> "INFORM " + Zxid.toString(m.zxid());
            case QuorumMessage.Ack m -> "ACK " + Zxid.toString(m.zxid());
            case QuorumMessage.Diff m -> "DIFF " + Zxid.toString(m.zxid());
            case QuorumMessage.Trunc m -> "TRUNC " + Zxid.toString(m.zxid());
            case QuorumMessage.Snap m -> "SNAP " + Zxid.toString(m.zxid());
            case QuorumMessage.NewLeader m -> "NEWLEADER " + m.epoch();
            case QuorumMessage.UpToDate _ -> "UPTODATE";
            case QuorumMessage.Ping m -> "PING " + Zxid.toString(m.zxid());
            case QuorumMessage.PingReply m -> "PING-REPLY " + Zxid.toString(m.zxid());
            case QuorumMessage.LeaderInfo m ->
                    "LEADERINFO " + m.epoch() + (m.zabra() ? " zabra" : "");
            case QuorumMessage.AckEpoch m ->
                    "ACKEPOCH " + Zxid.toString(m.lastZxid()) + " " + m.currentEpoch();
            case QuorumMessage.FollowerInfo m -> "FOLLOWERINFO " + m.acceptedEpoch();
            case QuorumMessage.ObserverInfo m -> "OBSERVERINFO " + m.acceptedEpoch();
            default -> message.toString();
        };
    }

    @Override
    public void vote(long to, Notification vote) {
        lastVote = vote;
        votes.add(vote.query() ? "query " + to : to + " " + vote.state() + " " + vote.leader());
    }

    @Override
    public void sendLease(long to, LeaseMessage message) {
        leaseMessages.add(to + " " + message);
    }

    @Override
    public void dialVoters() {
        told.add("dial voters");
    }

    @Override
    public void probe(long target, Consumer<String> problem) {
        asked.add("probe " + target);
    }

    @Override
    public void dialLeader(long leader) {
        asked.add("dial " + leader);
    }

    @Override
    public long sendSnapshot(Link link, PastDigest past) {
        asked.add(((RecordedLink) link).name + " snapshot");
        return delivered;
    }

    private long delivered;

    @Override
    public void locate(Link link, long zxid) {
        asked.add(((RecordedLink) link).name + " locate " + Zxid.toString(zxid));
    }

    @Override
    public void membershipChanged(Memberships now) {
        asked.add("belongs " + now.latest().voters());
    }

    @Override
    public void storeAcceptedEpoch(long epoch) {
        asked.add("accepted epoch " + epoch);
    }

    @Override
    public void storeCurrentEpoch(long epoch) {
        asked.add("current epoch " + epoch);
    }

    @Override
    public void truncate(long zxid, boolean savesCopy) {
        asked.add("truncate " + Zxid.toString(zxid));
        told.add(savesCopy ? "save a copy" : "save no copy");
    }

    @Override
    public void installSnapshot(
            Link link, long zxid, ReplicaQuestions.Comparison comparison, long lastLogged) {
        asked.add("install " + Zxid.toString(zxid));
    }

    @Override
    public void comparableAfter(long zxid) {
        comparableAfter = zxid;
    }

    @Override
    public void admit() {
        asked.add("admit");
    }

    @Override
    public void role(Role role) {
        asked.add("role " + role);
    }

    @Override
    public void serve(long leader, long epoch) {
        asked.add("serve " + leader + " in " + epoch);
    }

    @Override
    public void fromLearner(Link link, long from, QuorumMessage message) {
        asked.add("from " + from + " " + message.getClass().getSimpleName());
    }

    /** What the last call of {@link #touched} has said. */
    long reportAskedMillis;

    @Override
    public void touched(long learner, List<SessionTouch> touches, long askedMillis) {
        reportAskedMillis = askedMillis;
        if (!touches.isEmpty()) {
            asked.add("touched " + touches.size());
        }
    }

    @Override
    public void learnerLost(Link link, LostLearner learner) {
        lost.add(learner);
    }

    @Override
    public void fromLeader(QuorumMessage message) {
        asked.add("from leader " + message.getClass().getSimpleName());
    }

    @Override
    public List<SessionTouch> takeTouches(boolean leaderIsZabra) {
        return List.of();
    }

    @Override
    public void hold() {
        asked.add("hold");
    }

    @Override
    public void resigned() {
        asked.add("resigned");
    }

    @Override
    public void left() {
        asked.add("left");
    }

    @Override
    public void append(Proposal proposal) {
        asked.add("append " + Zxid.toString(proposal.zxid()));
    }

    @Override
    public void deliverEarly(long zxid) {
        delivered = zxid;
        asked.add("early " + Zxid.toString(zxid));
    }

    @Override
    public void deliver(long zxid) {
        delivered = zxid;
        asked.add("deliver " + Zxid.toString(zxid));
    }

    @Override
    public void reached(long token) {
        asked.add("reached " + token);
    }

    @Override
    public void leaderRefused(long leader, String why) {
        asked.add("refused " + leader + ": " + why);
    }

    @Override
    public void leaseRenewed(long confirmedMillis) {
        lease = confirmedMillis;
    }

    @Override
    public void failoverTimeoutRaised(long millis) {
        told.add("timeout " + millis);
    }

    @Override
    public void leaderSilent() {
        told.add("leader silent");
    }

    @Override
    public void diskTooSlow(String why) {
        told.add("disk too slow");
    }

    @Override
    public void handedOverForDisk(String why) {
        told.add("handed over for disk");
    }

    @Override
    public void applyDelivered() {
        told.add("apply");
    }

    @Override
    public void expectState() {
        told.add("expect state");
    }

    @Override
    public void historySent() {
        told.add("history sent");
    }

    @Override
    public void reload(long lastLogged) {
        asked.add("reload " + Zxid.toString(lastLogged));
    }
}
