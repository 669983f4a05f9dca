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
import zabra.protocol.Acl;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.LeaderInfo;
import zabra.protocol.quorum.QuorumMessage.Lease;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.Revalidate;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;
import zabra.tree.ZnodeView;

/**
 * A test plays server 3, the leader of a whole peer, and sends it one message after another. It
 * also sends the votes of the other servers.
 */
final class ScriptedLeader implements EnsemblePort {
    static final long STRANGER = 0x77;
    private static final String THREE = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nversion=0";

    final PeerHarness follower;
    final EnsembleInbox inbox;

    /** The votes that the follower has sent, and whom it has dialed, in words. */
    final List<String> asked = new ArrayList<>();

    /** What the follower has forwarded, and its clients that have returned. */
    final List<QuorumMessage> received = new ArrayList<>();

    /** The durable steps that the follower has asked for. */
    final List<DurableStep> steps = new ArrayList<>();

    /** The last transaction that was proposed. */
    long zxid;

    /** The connection of the last offer. */
    FakeLink link;

    /** The messages that the follower has queued since it last flushed its port. */
    int unflushed;

    private final int voters;
    private long epoch;

    ScriptedLeader(PeerOptions peerOptions) {
        this(peerOptions, new ZabState(0, 0, 0, 0));
    }

    ScriptedLeader(PeerOptions peerOptions, ZabState onDisk) {
        this(peerOptions, onDisk, options(THREE), MemberOptions.DEFAULT);
    }

    ScriptedLeader(
            PeerOptions peerOptions, ZabState onDisk, ZabOptions options, MemberOptions clients) {
        voters = options.membership().voters().size();
        follower = new PeerHarness(peerOptions, 1, new Ensemble(options, onDisk, this, clients));
        inbox = follower.peer.ensemble();
        follower.run();
    }

    /** Those of server 1, with the fast failover. */
    static ZabOptions options(String members) {
        return ZabOptions.of(1, Membership.parse(members), Members.TICK, 10, 5).withFailover(500);
    }

    /** A majority from server 2 on says that server 3 leads. The follower does not run. */
    void elect(long nextEpoch) {
        epoch = nextEpoch;
        for (long voter = 2; voter <= 2 + voters / 2; voter++) {
            PeerState state = voter == 3 ? PeerState.LEADING : PeerState.FOLLOWING;
            inbox.vote(voter, Notification.of(state, 3, 0, 1, epoch, "").withKeeper());
        }
    }

    /** Is elected, and has the follower's promise for that epoch. */
    void offer(long nextEpoch, boolean zabra) {
        elect(nextEpoch);
        link = new Connection();
        inbox.dialed(3, link);
        says(new LeaderInfo(epoch, LearnerInfo.PROTOCOL_VERSION, zabra));
    }

    /** Ends the synchronization. A Zabra leader gives a lease. */
    void establish(boolean zabra) {
        says(new NewLeader(epoch, null));
        zxid = Math.max(zxid, Zxid.of(epoch, 0));
        if (zabra) {
            says(new Heartbeats(100), new UpToDate(), new Ping(zxid), new Lease(0));
        } else {
            says(new UpToDate());
        }
    }

    void lead(long nextEpoch, boolean zabra) {
        offer(nextEpoch, zabra);
        says(new Diff(follower.peer.tree().lastZxid()));
        establish(zabra);
    }

    void sendState(DataTree state) {
        zxid = state.lastZxid();
        says(new Snap(zxid));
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

    /** The follower does everything that it can, and so does its disk. */
    void settle() {
        follower.sync();
        follower.journal.flushed.clear();
        if (!follower.journal.steps.isEmpty()) {
            DurableStep step = follower.journal.steps.removeFirst();
            steps.add(step);
            follower.peer.replica().performed(step, new StepResult(true, reloaded(step)));
            settle();
        }
    }

    /** Time passes in steps that the follower does not take for a pause. */
    void pass(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            follower.millis += 100;
            settle();
        }
    }

    /** A tree without znodes that ends where the files do. */
    private static DataTree reloaded(DurableStep step) {
        return step instanceof DurableStep.Truncate(long to, boolean reload, _) && reload
                ? state(to, new Txn.Failed(0))
                : step instanceof DurableStep.Reload(long last)
                        ? state(last, new Txn.Failed(0))
                        : null;
    }

    static DataTree state(long lastZxid, Txn only) {
        DataTree state = new DataTree(TreeOptions.DEFAULT);
        state.apply(new LoggedTxn(STRANGER, 1, lastZxid, 0, only), TreeListener.NONE);
        return state;
    }

    static Txn creation(String path) {
        return new Txn.Create(OpCode.CREATE, path, null, Acl.OPEN, false, -1);
    }

    Proposal proposal(LoggedTxn txn) {
        JuteWriter out = new JuteWriter();
        txn.write(out);
        zxid = txn.zxid();
        return new Proposal(zxid, out.toByteArray());
    }

    void propose(LoggedTxn txn) {
        says(proposal(txn));
    }

    void propose(long sessionId, int xid, Txn txn) {
        propose(new LoggedTxn(sessionId, xid, zxid + 1, 0, txn));
    }

    void commit(long sessionId, int xid, Txn txn) {
        propose(sessionId, xid, txn);
        says(new Commit(zxid));
    }

    /** A client of the follower asks for a new session, and the leader commits it. */
    PeerHarness.Client ask() {
        PeerHarness.Client client = follower.new Client();
        client.connect(0, new byte[16]);
        settle();
        client.sessionId = ((QuorumMessage.Request) received.removeLast()).sessionId();
        commit(client.sessionId, 0, new Txn.CreateSession(30_000));
        return client;
    }

    /** A client of the follower with a new session. */
    PeerHarness.Client connect() {
        PeerHarness.Client client = ask();
        client.password = ConnectResponse.read(client.frames().getFirst()).password();
        return client;
    }

    boolean followerHas(String path) {
        return follower.peer.tree().find(path, new ZnodeView());
    }

    @Override
    public void sendVote(long sid, Notification notification) {
        asked.add(notification.state() + " to " + sid);
    }

    @Override
    public void sendLease(long to, LeaseMessage message) {}

    @Override
    public void dialVoters() {
        asked.add("dial voters");
    }

    @Override
    public void dialLeader(long sid) {
        asked.add("dial " + sid);
    }

    @Override
    public void locate(PeerLink learner, long lastZxid) {}

    @Override
    public void flush() {
        unflushed = 0;
    }

    private final class Connection extends FakeLink {
        @Override
        public void send(QuorumMessage message) {
            super.send(message);
            unflushed++;
            if (message instanceof QuorumMessage.Request || message instanceof Revalidate) {
                received.add(message);
            }
        }
    }
}
