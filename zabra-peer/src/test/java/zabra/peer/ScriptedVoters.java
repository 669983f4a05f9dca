package zabra.peer;

import java.util.ArrayList;
import java.util.List;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.ZabOptions;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.StepResult;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.PeerLink;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteWriter;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;

/**
 * A test plays the voters 2 to 5 for a whole peer, and sees all that it asks of its port. The
 * members can change, reads without a quorum are allowed, and server 5 never votes.
 */
final class ScriptedVoters implements EnsemblePort {
    static final String FIVE =
            "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nserver.4=d:1:2\nserver.5=e:1:2\n";

    final PeerHarness harness;
    final EnsembleInbox inbox;
    final List<String> asked = new ArrayList<>();
    final List<QuorumMessage> received = new ArrayList<>();
    final List<DurableStep> steps = new ArrayList<>();
    PeerLink link;

    /** The last transaction that was proposed. */
    long zxid;

    private long epoch;

    ScriptedVoters(PeerOptions options, ZabState onDisk) {
        harness = new PeerHarness(options, 1, ensemble(onDisk, this));
        inbox = harness.peer.ensemble();
        harness.run();
    }

    static Ensemble ensemble(ZabState onDisk, EnsemblePort port) {
        ZabOptions options =
                ZabOptions.of(1, Membership.parse(FIVE + "version=1"), Members.TICK, 10, 5)
                        .withFailover(500)
                        .withReconfiguration();
        return new Ensemble(options, onDisk, port, new MemberOptions(false, false, true));
    }

    /** The votes say that server 3 leads that epoch. The peer does not run. */
    void elect(long nextEpoch) {
        epoch = nextEpoch;
        for (long voter = 2; voter <= 4; voter++) {
            PeerState state = voter == 3 ? PeerState.LEADING : PeerState.FOLLOWING;
            inbox.vote(voter, Notification.of(state, 3, 0, 1, epoch, "").withKeeper());
        }
    }

    /** Server 3 is elected, and has the peer's promise for that epoch. */
    void offer(long nextEpoch) {
        elect(nextEpoch);
        link = newLink();
        inbox.dialed(3, link);
        says(new QuorumMessage.LeaderInfo(epoch, LearnerInfo.PROTOCOL_VERSION, true));
    }

    /** Ends the synchronization. There is no lease yet. */
    void establish() {
        says(new QuorumMessage.NewLeader(epoch, null));
        zxid = Math.max(zxid, Zxid.of(epoch, 0));
        says(new QuorumMessage.Heartbeats(100), new QuorumMessage.UpToDate());
    }

    void lead(long nextEpoch) {
        offer(nextEpoch);
        says(new QuorumMessage.Diff(zxid));
        establish();
        says(new QuorumMessage.Ping(zxid), new QuorumMessage.Lease(0));
    }

    /** The servers 2 and 4 elect the peer, and join it in the next epoch. */
    void followThePeer() {
        epoch++;
        long last = harness.peer.tree().lastZxid();
        inbox.reachable(3, false);
        inbox.reachable(5, false);
        List<PeerLink> links = List.of(newLink(), newLink());
        for (int i = 0; i < links.size(); i++) {
            inbox.vote(2 + 2L * i, Notification.of(PeerState.LOOKING, 1, last, 9, epoch - 1, ""));
        }
        for (int i = 0; i < links.size(); i++) {
            link = links.get(i);
            inbox.accepted(link);
            says(new QuorumMessage.FollowerInfo(epoch - 1, LearnerInfo.withRanges(2 + 2L * i, 0)));
        }
        for (QuorumMessage answer :
                List.of(
                        new QuorumMessage.AckEpoch(last, (int) epoch - 1),
                        new QuorumMessage.Ack(Zxid.of(epoch, 0)))) {
            links.forEach(each -> inbox.messages(each, List.of(answer)));
            settle();
        }
    }

    void sendState(DataTree state) {
        zxid = state.lastZxid();
        says(new QuorumMessage.Snap(zxid));
        inbox.snapshotReceived(link, state);
        settle();
    }

    void end() {
        inbox.closed(link);
        settle();
    }

    void says(QuorumMessage... messages) {
        inbox.messages(link, List.of(messages));
        settle();
    }

    /** The peer does everything that it can, and so does its disk. */
    void settle() {
        harness.sync();
        harness.journal.flushed.clear();
        if (!harness.journal.steps.isEmpty()) {
            DurableStep step = harness.journal.steps.removeFirst();
            steps.add(step);
            DataTree reloaded =
                    step instanceof DurableStep.Reload(long last)
                            ? ScriptedLeader.state(last, new Txn.Failed(0))
                            : null;
            harness.peer.replica().performed(step, new StepResult(true, reloaded));
            settle();
        }
    }

    /** Time passes in steps that the peer does not take for a pause. */
    void pass(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            harness.millis += 100;
            settle();
        }
    }

    QuorumMessage proposal(LoggedTxn txn) {
        JuteWriter out = new JuteWriter();
        txn.write(out);
        zxid = txn.zxid();
        return new QuorumMessage.Proposal(zxid, out.toByteArray());
    }

    void commit(long sessionId, Txn txn) {
        QuorumMessage proposal = proposal(new LoggedTxn(sessionId, 0, zxid + 1, 0, txn));
        says(proposal, new QuorumMessage.Commit(zxid));
    }

    <T extends QuorumMessage> T last(Class<T> kind) {
        return received.stream().filter(kind::isInstance).map(kind::cast).toList().getLast();
    }

    /** A client of the peer asks for a new session, and the leader commits it. */
    PeerHarness.Client ask() {
        PeerHarness.Client client = harness.new Client();
        client.connect(0, new byte[16]);
        settle();
        client.sessionId = last(QuorumMessage.Request.class).sessionId();
        commit(client.sessionId, new Txn.CreateSession(30_000));
        return client;
    }

    PeerHarness.Client connect() {
        PeerHarness.Client client = ask();
        client.password = ConnectResponse.read(client.frames().getFirst()).password();
        return client;
    }

    @Override
    public void sendVote(long sid, Notification notification) {
        asked.add(notification.state() + " to " + sid);
    }

    @Override
    public void dialVoters() {
        asked.add("dial voters");
    }

    @Override
    public void dialLeader(long sid) {
        asked.add("dial " + sid);
    }

    @Override
    public void locate(PeerLink learner, long lastZxid) {
        asked.add("locate");
    }

    @Override
    public void flush() {}

    PeerLink newLink() {
        return new PeerLink() {
            @Override
            public void send(QuorumMessage message) {
                received.add(message);
            }

            @Override
            public void sendHistory(long after, long upTo) {
                asked.add("history");
            }

            @Override
            public void sendSnapshot(StateImage image) {
                asked.add("snapshot");
            }

            @Override
            public void close() {
                asked.add("close");
            }

            @Override
            public String remoteAddress() {
                return "a voter";
            }
        };
    }
}
