package zabra.consensus.zab;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import zabra.consensus.zab.handover.DiskLag;
import zabra.consensus.zab.handover.LeaderChange;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Inform;
import zabra.protocol.quorum.QuorumMessage.InformAndActivate;
import zabra.protocol.quorum.QuorumMessage.Lease;
import zabra.protocol.quorum.QuorumMessage.Leaving;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Prepare;
import zabra.protocol.quorum.QuorumMessage.Prepared;
import zabra.protocol.quorum.QuorumMessage.Probe;
import zabra.protocol.quorum.QuorumMessage.Probed;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.Revalidated;
import zabra.protocol.quorum.QuorumMessage.Sync;

/**
 * A follower or an observer that serves clients. It logs what its leader proposes, and applies what
 * is committed. The phase ends when the leader hands over, breaks the protocol, or is silent for
 * too long.
 */
final class Following implements Phase {
    private final PhaseContext member;
    private final History history;
    private final long leader;
    private final long epoch;
    private final Link link;
    private final boolean leaderIsZabra;
    private final boolean observes;
    private final Proposals proposals;
    private final Acknowledgements acknowledgements;
    private final LeaderChange leaderChange;
    private final LeaderWatch watch;
    private final DiskLag diskLag;

    /** The callbacks of forwarded requests to move the leader, the oldest first. */
    private final ArrayDeque<Consumer<MoveAnswer>> movers = new ArrayDeque<>();

    private long heardAt;
    private boolean broken;

    /**
     * @param link to the leader, which has sent UPTODATE
     * @param observes whether this server observes
     * @param proposals what the leader has sent so far
     */
    Following(
            PhaseContext member,
            long leader,
            long epoch,
            Link link,
            boolean leaderIsZabra,
            boolean observes,
            Proposals proposals) {
        this.member = member;
        history = member.history();
        this.leader = leader;
        this.epoch = epoch;
        this.link = link;
        this.leaderIsZabra = leaderIsZabra;
        this.observes = observes;
        this.proposals = proposals;
        acknowledgements =
                new Acknowledgements(link, epoch, leaderIsZabra, observes, history.lastLogged());
        leaderChange = new LeaderChange(member, leader, epoch);
        watch = new LeaderWatch(member, leader, epoch, leaderIsZabra);
        diskLag = member.newDiskLag();
    }

    /**
     * @param heartbeats null if the leader has announced none
     */
    void start(Heartbeats heartbeats) {
        watch.configure(heartbeats);
        heardAt = member.now();
        link.send(new Ack(Zxid.of(epoch, 0)));
        proposals.confirm();
        member.roster().committed(Zxid.of(epoch, 0));
        member.voting().established(epoch);
        member.effects().serve(leader, epoch);
        proposals.goLive();
        reportPreference();
        member.shutdown().resigned();
    }

    private void fail(String why) {
        if (diskLag.isHanging()) {
            member.effects().diskTooSlow(diskLag.describe());
        }
        member.look("leader " + leader + why);
    }

    // ---- links

    @Override
    public void close() {
        while (!movers.isEmpty()) {
            movers.remove().accept(new MoveAnswer(MoveVerdict.NO_LEADER, member.sid()));
        }
        if (broken) {
            return;
        }
        if (member.shutdown().hasBegun() && leaderIsZabra) {
            // Tells a Zabra leader that this is a planned stop.
            link.send(new Leaving());
            member.closingLinks().add(link);
        } else {
            link.close();
        }
    }

    @Override
    public void accepted(Link stranger) {
        // This server does not lead: the other one is wrong.
        stranger.close();
    }

    @Override
    public void closed(Link lost) {
        if (lost.equals(link)) {
            broken = true;
            fail(" is gone: connection closed");
        }
    }

    @Override
    public void message(Link from, QuorumMessage message) {
        if (!from.equals(link)) {
            return;
        }
        if (message instanceof Heartbeats announced && watch.isRepeated(announced)) {
            watch.busy();
            return;
        }
        heardAt = member.now();
        watch.heard();
        try {
            handle(message);
        } catch (Breach breach) {
            fail(": " + breach.getMessage());
        }
    }

    @Override
    public void progress(Link on) {
        if (on.equals(link)) {
            heardAt = member.now();
        }
        excuseSilence(on);
    }

    /** See {@link Zab#isLinkDelayed}. */
    boolean isLinkDelayed() {
        return watch.isLinkDelayed();
    }

    /** See {@link Zab#onNotReading}. */
    void excuseSilence(Link on) {
        if (on.equals(link)) {
            watch.heard();
            watch.confirmed();
        }
    }

    @Override
    public void voted(long from, Notification notification) {
        watch.voted(from, notification);
        watch.check();
    }

    @Override
    public void leaseMessage(long from, LeaseMessage message) {
        if (from == leader && message.epoch() == epoch) {
            watch.leaseMessage(message);
        }
    }

    @Override
    public void toLeader(QuorumMessage message) {
        link.send(message);
    }

    /** See {@link Zab#moveLeader}. */
    void moveLeader(MoveLeader request, Consumer<MoveAnswer> answer) {
        if (leaderIsZabra) {
            movers.add(answer);
            link.send(request);
        } else {
            boolean leads = request.successor() == leader;
            answer.accept(
                    new MoveAnswer(
                            leads ? MoveVerdict.LEADS : MoveVerdict.ZOOKEEPER_LEADS, leader));
        }
    }

    private void probe(long round, long target) {
        member.effects().probe(target, problem -> link.send(new Probed(round, target, problem)));
    }

    /** Tells the leader a preference that may have changed since this server has connected. */
    void reportPreference() {
        if (leaderIsZabra && !observes && member.preferences().hasChanged()) {
            link.send(Introduction.by(member, false));
        }
    }

    private void handle(QuorumMessage message) throws Breach {
        switch (message) {
            case Proposal m -> proposals.propose(m);
            case Commit(long zxid) -> {
                proposals.commit(zxid);
                watch.confirmed();
                diskLag.committed();
            }
            case Inform m when observes -> proposals.inform(m);
            case CommitAndActivate(long zxid, long next) -> {
                proposals.commit(zxid);
                activated(next);
            }
            case InformAndActivate(long zxid, long next, Slice txn) when observes -> {
                proposals.inform(new Inform(zxid, txn));
                activated(next);
            }
            case Ping(long zxid) -> link.send(new PingReply(zxid, watch.reply()));
            case Lease m -> watch.leased(m);
            case Heartbeats m -> watch.configure(m);
            case Sync _, Revalidated _ -> member.effects().fromLeader(message);
            case MoveAnswer m when !movers.isEmpty() -> movers.remove().accept(m);
            case Probe(long round, long target) when leaderIsZabra -> probe(round, target);
            case Prepare m when leaderIsZabra -> {
                if (!leaderChange.prepare(m)) {
                    throw new Breach("it sent " + m + " in epoch " + epoch);
                }
            }
            case HandOver m when leaderIsZabra -> {
                if (!leaderChange.handOver(m)) {
                    throw new Breach(
                            "it sent " + m + " after " + Zxid.toString(history.lastLogged()));
                }
            }
            default -> throw Breach.unexpected(message, LearningStage.SERVING);
        }
    }

    /**
     * A new membership is in force, and that server leads next. A leader of Zabra names itself, and
     * hands over later if it must. One of ZooKeeper that does not belong to the new membership
     * names another server, and stops at once.
     */
    private void activated(long next) {
        if (next != leader || observes != member.roster().observes()) {
            member.turnTo(next);
        }
    }

    // ---- the disk

    @Override
    public void durable() {
        diskLag.durable();
        diskLag.committed();
        acknowledgements.durable(history.durable());
    }

    /** The epoch of the next leader is on disk. */
    @Override
    public void stored(boolean done) {
        heardAt = member.now();
        link.send(new Prepared(history.acceptedEpoch()));
    }

    // ---- time

    @Override
    public void time() {
        ZabOptions.Timing timing = member.options().timing();
        if (member.isOver(silentAt())) {
            fail(" was silent for too long, in state " + LearningStage.SERVING);
        } else if (watch.isLinkDead()) {
            fail(" answers on the election connection, but its link carries nothing");
        } else if (diskLag.isHanging() && member.isOver(heardAt + timing.stallMillis())) {
            member.look(diskLag.describe() + ", so its clients must write at another server");
        } else {
            watch.check();
        }
    }

    @Override
    public long nextMillis() {
        return Math.min(silentAt(), watch.nextMillis());
    }

    private long silentAt() {
        return heardAt + member.options().timing().syncMillis();
    }

    // ---- stopping

    @Override
    public void resign() {
        member.shutdown().resigned();
    }

    @Override
    public void leave() {
        member.leave(-1, 0);
    }

    @Override
    public long leader() {
        return leader;
    }
}
