package zabra.peer.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.Claim;
import zabra.peer.ensemble.Contact;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.ensemble.Reach;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerAddress;

/**
 * All connections of one server to the others: its election port and its quorum port.
 *
 * <p>The methods of {@link EnsemblePort} are for the replica thread. What it asks for in a turn is
 * collected, and goes to the loop in one task at {@link #flush}. The other methods say which thread
 * they are for.
 */
public final class ServerConnections implements EnsemblePort, MemberCalls {
    private static final int REVIEW_MILLIS = 30_000;

    private final Supplier<Membership> membership;
    private final Loop loop;
    private final LinkEncoder encoder;
    private final ElectionPort electionPort;
    private final QuorumPort quorumPort;
    private final VoterProbes probes;
    private final JoinGate gate;
    private final DataDiskProbe dataDisk;
    private final IncomingCalls incomingCalls;
    private final OutgoingCalls outgoingCalls;
    private final Deadline reminder;

    private volatile EnsembleInbox inbox;
    private Loop.Timer review = () -> {};

    /** The links that something was sent on, until they are closed. */
    private final List<QueuedLink> used = new ArrayList<>();

    // Collected during the replica's turn.
    private Map<Long, Notification> votes = new LinkedHashMap<>();
    private List<Runnable> leases = new ArrayList<>();
    private List<QueuedLink> links = new ArrayList<>();

    /**
     * @param membership the present configuration of the ensemble; called on any thread; it must
     *     have {@code sid}
     */
    public ServerConnections(
            long sid, Supplier<Membership> membership, NetworkOptions options, NetworkPorts ports) {
        this.membership = membership;
        this.loop = ports.loop();
        this.encoder = ports.encoder();
        this.reminder = new Deadline(loop, () -> inbox.due());
        this.gate = new JoinGate(membership, ports);
        this.probes = new VoterProbes(ports);
        this.dataDisk = new DataDiskProbe(ports);
        this.incomingCalls = new IncomingCalls(sid, gate::admitsProbe, loop, ports.log());
        this.outgoingCalls = new OutgoingCalls(loop, ports.quorumDialer());
        this.electionPort =
                new ElectionPort(this, sid, options.election(), options.electionStrangers(), ports);
        this.quorumPort = new QuorumPort(this, options.links(), options.quorumStrangers(), ports);
    }

    /** Reports to {@code to} from now on. Once, before any connection is accepted or opened. */
    public void open(EnsembleInbox to) {
        inbox = to;
    }

    /** A connection to our election port was accepted. Loop only. */
    public void acceptElection(Wire wire) {
        gate.accepted(wire);
        electionPort.accept(wire);
    }

    /** A connection to our quorum port was accepted. Loop only. */
    public void acceptQuorum(Wire wire) {
        gate.accepted(wire);
        quorumPort.accept(wire);
    }

    /** Applies the rule, also to the servers that are connected. Loop only. */
    public void admit(JoinRule rule) {
        if (gate.setRule(rule)) {
            electionPort.closeUnlisted();
            quorumPort.closeUnlisted();
            review.cancel();
            reviewLearners();
        } else if (rule == JoinRule.ANY) {
            review.cancel();
        }
    }

    /**
     * Under {@link JoinRule#LISTED_NUMBERS}, an unknown server makes this server look for new
     * lines. Loop only.
     *
     * @param file may wait for a disk, and returns nothing if the file is unusable
     */
    public void readFutureMembersWith(Supplier<Optional<List<Member>>> file) {
        gate.setFile(file);
    }

    /** Admits these servers like members, instead of the earlier ones. Loop only. */
    public void admitFutureMembers(List<Member> servers) {
        if (gate.setFutureMembers(servers)) {
            electionPort.closeUnlisted();
            quorumPort.closeUnlisted();
        }
    }

    /** A member may have been removed, or an announcement may have ended. */
    private void reviewLearners() {
        quorumPort.closeLearners(sid -> gate.listed(sid).isEmpty());
        review = loop.after(REVIEW_MILLIS, this::reviewLearners);
    }

    /** Makes the learners that are no members connect again. Loop only. */
    public void closeOutsiders() {
        quorumPort.closeLearners(sid -> !isMember(sid));
    }

    /** See {@link JoinGate#hasSeen}. Loop only. */
    public boolean hasSeenAddressOf(long sid) {
        return gate.hasSeen(sid);
    }

    @Override
    public void announce(Member server) {
        loop.execute(() -> gate.announce(server));
    }

    JoinGate gate() {
        return gate;
    }

    /**
     * The state of the election connections to the other members, in the order of their numbers.
     * Any thread.
     */
    public List<Contact> contacts() {
        return electionPort.contacts();
    }

    /** See {@link ElectionPort#claims}. */
    public List<Claim> claims() {
        return electionPort.claims();
    }

    /** As {@link ElectionPort#connectedHost}. */
    List<PeerAddress> connectedHost(long sid, List<PeerAddress> configured) {
        return electionPort.connectedHost(sid, configured);
    }

    /**
     * The addresses at which this server connects to a member. A wildcard address with this
     * server's own port is left out, because it would lead back here.
     */
    List<PeerAddress> addresses(long of, Function<Member.Endpoint, PeerAddress> port) {
        return withoutOwn(listed(of, port), port);
    }

    private List<PeerAddress> withoutOwn(
            List<PeerAddress> addresses, Function<Member.Endpoint, PeerAddress> port) {
        List<Integer> own =
                listed(electionPort.sid(), port).stream().map(PeerAddress::port).toList();
        return addresses.stream()
                .filter(address -> !address.isWildcard() || !own.contains(address.port()))
                .toList();
    }

    /** The addresses in a member's line, with wildcards; empty if it is no member. */
    List<PeerAddress> listed(long of, Function<Member.Endpoint, PeerAddress> port) {
        Member member = membership().members().get(of);
        return member == null ? List.of() : member.endpoints().stream().map(port).toList();
    }

    Membership membership() {
        return membership.get();
    }

    LinkEncoder encoder() {
        return encoder;
    }

    EnsembleInbox inbox() {
        return inbox;
    }

    IncomingCalls incomingCalls() {
        return incomingCalls;
    }

    @Override
    public void call(long sid, byte[] call, int timeoutMillis, MemberCalls.Outcome outcome) {
        loop.execute(() -> outgoingCalls.call(callAddresses(sid), call, timeoutMillis, outcome));
    }

    /** A leader must also ask a server that follows it while that server is being added. */
    private List<PeerAddress> callAddresses(long sid) {
        List<PeerAddress> named =
                gate.listed(sid).stream()
                        .flatMap(server -> server.endpoints().stream())
                        .map(Member.Endpoint::quorumAddress)
                        .toList();
        return withoutOwn(named, Member.Endpoint::quorumAddress);
    }

    @Override
    public boolean isMember(long sid) {
        return membership().members().containsKey(sid);
    }

    @Override
    public void answerWith(MemberCalls.Handler handler) {
        loop.execute(() -> incomingCalls.answerWith(handler));
    }

    @Override
    public void sendVote(long to, Notification notification) {
        votes.put(to, notification);
    }

    @Override
    public void sendLease(long to, LeaseMessage message) {
        leases.add(() -> electionPort.send(to, message));
    }

    @Override
    public void dialVoters() {
        loop.execute(electionPort::dialVoters);
    }

    @Override
    public void expectAnswersWithin(long millis) {
        electionPort.setQueryMillis(millis);
    }

    @Override
    public void dialLeader(long leader) {
        loop.execute(() -> quorumPort.dialLeader(leader));
    }

    @Override
    public void probeQuorumPort(long sid, Consumer<String> problem) {
        loop.execute(() -> quorumPort.dial(sid, quorumProbe(sid, textTo(problem))));
    }

    private PortProbe quorumProbe(long sid, Consumer<ProbeResult> result) {
        return PortProbe.ofQuorumPort(loop, electionPort.sid(), sid, result);
    }

    /** Only the text of a result travels to the leader. */
    private static Consumer<ProbeResult> textTo(Consumer<String> problem) {
        return found -> problem.accept(found.problem());
    }

    @Override
    public void probeElectionPort(long sid, Consumer<String> problem) {
        loop.execute(() -> electionPort.probe(sid, electionPort.dialer(), textTo(problem)));
    }

    /**
     * Probes both ports of a member with these dialers. Any thread.
     *
     * @param result gets the first failure, or the success of the second port
     */
    public void probePorts(long sid, Dialer election, Dialer quorum, Consumer<ProbeResult> result) {
        Consumer<ProbeResult> second =
                found -> {
                    if (found.isAdmitted()) {
                        electionPort.probe(sid, election, result);
                    } else {
                        result.accept(found);
                    }
                };
        loop.execute(() ->
                quorum.dial(
                        addresses(sid, Member.Endpoint::quorumAddress), quorumProbe(sid, second)));
    }

    @Override
    public void probeDataDisk(Consumer<String> problem) {
        loop.execute(() -> dataDisk.ask(problem));
    }

    @Override
    public void locate(PeerLink link, long zxid) {
        quorumPort.locate((QueuedLink) link, zxid);
    }

    /** The first message of this turn was queued on a link. */
    void hasQueued(QueuedLink link) {
        links.add(link);
        if (!used.contains(link)) {
            used.add(link);
        }
    }

    @Override
    public Reach probe(Member server) {
        return probes.reach(server);
    }

    @Override
    public long queuedBytes() {
        long longest = 0;
        for (int i = 0; i < used.size(); i++) {
            longest = Math.max(longest, used.get(i).stats().queuedBytes());
        }
        return longest;
    }

    @Override
    public boolean isSendingState() {
        return anyOutput(LinkOutput::isSendingState);
    }

    @Override
    public void giveUpStates(long idleMillis, Consumer<String> closed) {
        for (QueuedLink link : used) {
            if (link.link().output().giveUpState(idleMillis)) {
                closed.accept(link.remoteAddress());
                link.link().closeSoon();
            }
        }
    }

    @Override
    public boolean isCongested() {
        return anyOutput(LinkOutput::isCongested);
    }

    private boolean anyOutput(Predicate<LinkOutput> test) {
        for (int i = 0; i < used.size(); i++) {
            if (test.test(used.get(i).link().output())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void flush() {
        used.removeIf(link -> link.link().output().isReleased());
        if (!votes.isEmpty()) {
            Map<Long, Notification> all = votes;
            votes = new LinkedHashMap<>();
            loop.execute(() -> all.forEach(electionPort::send));
        }
        if (!leases.isEmpty()) {
            List<Runnable> all = leases;
            leases = new ArrayList<>();
            loop.execute(() -> all.forEach(Runnable::run));
        }
        if (!links.isEmpty()) {
            List<QueuedLink> all = links;
            links = new ArrayList<>();
            List<List<Object>> queued = new ArrayList<>(all.size());
            for (QueuedLink link : all) {
                queued.add(link.takeQueued());
            }
            loop.execute(() -> write(all, queued));
        }
    }

    private void write(List<QueuedLink> all, List<List<Object>> queued) {
        for (int i = 0; i < all.size(); i++) {
            LinkConnection link = all.get(i).link();
            if (!queued.get(i).isEmpty() && link.wire().isOpen()) {
                link.write(queued.get(i), encoder);
            }
        }
        encoder.release();
        reminder.catchUp();
    }

    @Override
    public boolean remindAfter(long millis) {
        boolean open = inbox != null;
        if (open) {
            reminder.set(millis);
        }
        return open;
    }

    /** Closes all connections. Nothing is reported afterwards. Loop only. */
    public void stop() {
        reminder.cancel();
        electionPort.stop();
        quorumPort.stop();
    }
}
