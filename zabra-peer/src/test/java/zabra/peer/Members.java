package zabra.peer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.ZabOptions;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.StepResult;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.ensemble.Reach;
import zabra.peer.exchange.Extensions;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumCodec;
import zabra.protocol.quorum.QuorumDecoder;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.PastDigest;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;
import zabra.tree.prepare.PrepareOptions;

/**
 * Whole peers joined by a network that is quick and faithful, on disks that are, too: all on the
 * test's thread. Logs are not read again: who misses something is sent the state.
 */
final class Members {
    static final int TICK = 2000;

    private final Map<Long, One> all = new TreeMap<>();
    private final ArrayDeque<Runnable> network = new ArrayDeque<>();
    private final Membership membership;
    private final MemberOptions clients;

    /** The options of the servers that start from now on. */
    PeerOptions peerOptions = PeerOptions.defaults(TICK);

    UnaryOperator<ZabOptions> zabOptions = options -> options;
    PrepareOptions prepareOptions = PrepareOptions.DEFAULT;

    Members(int size, MemberOptions clients) {
        this.clients = clients;
        List<Member> members = new ArrayList<>();
        for (long sid = 1; sid <= size; sid++) {
            members.add(Member.parse(sid, "host" + sid + ":1:2:participant"));
        }
        membership = Membership.majority(0, members);
    }

    /** Three that serve. */
    static Members three(MemberOptions clients) {
        return serving(3, clients);
    }

    static Members serving(int size, MemberOptions clients) {
        return new Members(size, clients).startAll();
    }

    Members startAll() {
        membership.members().keySet().forEach(this::start);
        pass(1_000);
        return this;
    }

    One start(long sid) {
        return start(sid, Extensions.Options.NONE);
    }

    One start(long sid, Extensions.Options extensions) {
        One one = new One(sid, extensions);
        all.put(sid, one);
        one.harness.run();
        all.values()
                .forEach(other -> {
                    if (other != one) {
                        one.harness.peer.ensemble().reachable(other.sid, true);
                        other.harness.peer.ensemble().reachable(sid, true);
                    }
                });
        return one;
    }

    One member(long sid) {
        return all.get(sid);
    }

    One leader() {
        return all.values().stream()
                .filter(one -> one.harness.peer.view().leader() == one.sid)
                .findFirst()
                .orElseThrow();
    }

    /** All but the leader. */
    List<One> followers() {
        return all.values().stream().filter(one -> one != leader()).toList();
    }

    One follower() {
        return followers().getFirst();
    }

    /** The process ends. */
    void end(One one) {
        all.remove(one.sid);
        List.copyOf(one.links).forEach(MemoryLink::close);
        all.values().forEach(other -> other.harness.peer.ensemble().reachable(one.sid, false));
        settle();
    }

    /** Everything happens that is due now; the disks do what they were asked to. */
    void settle() {
        boolean worked = true;
        while (worked) {
            worked = false;
            for (One one : List.copyOf(all.values())) {
                one.runner.accept(one.harness::run);
                worked |= one.disk();
            }
            Runnable next;
            while ((next = network.poll()) != null) {
                worked = true;
                next.run();
            }
        }
    }

    /** A part of that. */
    void step() {
        for (One one : List.copyOf(all.values())) {
            one.harness.run();
            one.disk();
        }
        for (int due = network.size(); due > 0; due--) {
            network.remove().run();
        }
    }

    void pass(int millis) {
        for (int i = 0; i < millis; i += 10) {
            all.values().forEach(one -> one.harness.millis += 10);
            settle();
        }
    }

    /** A client of that server with an open session. */
    PeerHarness.Client connect(One one) {
        return connect(one, null, 30_000);
    }

    /** The same with that timeout, and the session of another client unless that is null. */
    PeerHarness.Client connect(One one, PeerHarness.Client owner, int timeoutMillis) {
        PeerHarness.Client client = ask(one, owner, timeoutMillis);
        ConnectResponse response = ConnectResponse.read(client.frames().getFirst());
        client.sessionId = response.sessionId();
        client.password = response.password();
        return client;
    }

    /** A client asks for a session with that timeout: its own, or a new one for null. */
    PeerHarness.Client ask(One one, PeerHarness.Client owner, int timeoutMillis) {
        PeerHarness.Client client = one.harness.new Client();
        client.sessionId = owner == null ? 0 : owner.sessionId;
        client.password = owner == null ? new byte[16] : owner.password;
        client.send(
                PeerHarness.connectFrame(
                        new ConnectRequest(
                                0,
                                0,
                                timeoutMillis,
                                client.sessionId,
                                client.password,
                                true,
                                false)));
        settle();
        return client;
    }

    /** One of them. */
    final class One implements EnsemblePort {
        final long sid;
        final PeerHarness harness;
        private final List<MemoryLink> links = new ArrayList<>();

        /** Lists of messages that it has received and not reported as processed. */
        int unprocessed;

        /** Whether its disk does nothing. */
        boolean holdsDisk;

        /** The states that it was sent and has installed. */
        int installed;

        /** The members that it has stored last. */
        Memberships stored;

        /** Whether its answers to syncs are lost, and nothing else. */
        boolean answersNoSync;

        /** Whether it pretends to send its state to a learner that reads nothing. */
        boolean sendsState;

        /** Why it cannot connect to a server that is to become a voter; null if it can. */
        Reach reach = Reach.CONNECTED;

        /** Runs what this server does; a test may measure it. */
        Consumer<Runnable> runner = Runnable::run;

        private final ArrayDeque<Runnable> unsent = new ArrayDeque<>();
        private boolean slow;

        private One(long sid, Extensions.Options extensions) {
            this.sid = sid;
            boolean alwaysSnapshot = true;
            ZabOptions options =
                    new ZabOptions(
                            sid,
                            membership,
                            ZabOptions.Reconfig.OFF,
                            new ZabOptions.Timing(TICK, 10, 5, 200, 0),
                            new ZabOptions.Sync(500, 8L << 20, 32L << 20, alwaysSnapshot),
                            ZabOptions.COUNTER_MAX);
            Ensemble ensemble =
                    new Ensemble(
                            zabOptions.apply(options), new ZabState(0, 0, 0, 0), this, clients);
            harness =
                    new PeerHarness(
                            peerOptions.with(extensions), prepareOptions, (int) sid, ensemble);
        }

        /** What it sends on its links from now on is on its way until {@link #arrives}. */
        void sendsSlowly() {
            slow = true;
        }

        void arrives() {
            slow = false;
            network.addAll(unsent);
            unsent.clear();
        }

        private boolean disk() {
            FakeJournal journal = harness.journal;
            if (holdsDisk || (journal.flushed.isEmpty() && journal.steps.isEmpty())) {
                return false;
            }
            if (!journal.flushed.isEmpty()) {
                harness.peer.replica().durable(journal.last());
                journal.flushed.clear();
            }
            List<DurableStep> steps = List.copyOf(journal.steps);
            journal.steps.clear();
            for (DurableStep step : steps) {
                stored = step instanceof DurableStep.Belongs(Memberships now) ? now : stored;
                installed += step instanceof DurableStep.Install ? 1 : 0;
                harness.peer.replica().performed(step, new StepResult(true, null));
            }
            return true;
        }

        @Override
        public boolean isSendingState() {
            return sendsState;
        }

        @Override
        public void giveUpStates(long idleMillis, Consumer<String> closed) {
            if (sendsState) {
                sendsState = false;
                closed.accept("learner");
            }
        }

        @Override
        public Reach probe(Member server) {
            return reach;
        }

        @Override
        public void sendVote(long to, Notification notification) {
            network.add(() -> {
                if (all.containsKey(to)) {
                    all.get(to).harness.peer.ensemble().vote(sid, notification);
                }
            });
        }

        @Override
        public void sendLease(long to, LeaseMessage message) {}

        @Override
        public void dialVoters() {}

        @Override
        public void dialLeader(long leader) {
            network.add(() -> {
                One other = all.get(leader);
                if (other == null) {
                    harness.peer.ensemble().dialFailed(leader);
                    return;
                }
                MemoryLink here = new MemoryLink(this);
                MemoryLink there = new MemoryLink(other);
                here.other = there;
                there.other = here;
                other.harness.peer.ensemble().accepted(there);
                harness.peer.ensemble().dialed(leader, here);
            });
        }

        @Override
        public void locate(PeerLink link, long zxid) {
            network.add(() -> harness.peer.ensemble().located(link, -1, PastDigest.UNKNOWN));
        }

        @Override
        public void flush() {}
    }

    private final class MemoryLink implements PeerLink {
        private final One owner;
        private final QuorumDecoder decoder = new QuorumDecoder(1 << 20);
        private MemoryLink other;
        private boolean closed;

        private MemoryLink(One owner) {
            this.owner = owner;
            owner.links.add(this);
        }

        @Override
        public void send(QuorumMessage message) {
            if (owner.answersNoSync && message instanceof QuorumMessage.Sync) {
                return;
            }
            JuteWriter sent = new JuteWriter(256);
            QuorumCodec.write(sent, message);
            deliver(() -> other.owner.runner.accept(() -> other.receive(sent)));
        }

        private void receive(JuteWriter sent) {
            if (decoder.feed(sent.array(), 0, sent.position()) != sent.position()) {
                throw new IllegalStateException("more than one message");
            }
            owner.unprocessed++;
            owner.harness.peer.ensemble().messages(this, List.of(decoder.take()));
        }

        @Override
        public void processed() {
            owner.unprocessed--;
        }

        private void deliver(Runnable arrival) {
            (owner.slow ? owner.unsent : network)
                    .add(() -> {
                        if (!closed && !other.closed) {
                            arrival.run();
                        }
                    });
        }

        @Override
        public void sendHistory(long after, long upTo) {
            throw new IllegalStateException("no history is sent here");
        }

        @Override
        public void sendSnapshot(StateImage image, PastDigest past) {
            DataTree state = new DataTree(TreeOptions.DEFAULT);
            image.accept(state.load(image.lastZxid()));
            send(new QuorumMessage.Snap(image.lastZxid(), past));
            deliver(() -> other.owner.harness.peer.ensemble().snapshotReceived(other, state));
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                network.add(() -> {
                    if (!other.closed) {
                        other.closed = true;
                        other.owner.harness.peer.ensemble().closed(other);
                    }
                });
            }
        }

        @Override
        public String remoteAddress() {
            return "server " + other.owner.sid;
        }
    }
}
