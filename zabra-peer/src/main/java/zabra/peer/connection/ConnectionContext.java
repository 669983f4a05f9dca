package zabra.peer.connection;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.OpenStep;
import zabra.peer.exchange.ReplicaInbox;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.exchange.SharedState;
import zabra.peer.limits.AdmissionLimits;
import zabra.peer.limits.RequestLimits;
import zabra.peer.limits.SharedLimit;
import zabra.peer.port.AdminRequests;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.read.ReadExecutor;
import zabra.protocol.Acl;
import zabra.protocol.ConnectRequest;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;

/**
 * What the connections of all lanes share, and the admission of their sessions and large requests.
 * Any lane.
 */
public final class ConnectionContext {
    final SharedState shared;
    volatile RequestLimits limits;
    final Clock clock;
    final PeerEvents events;
    final ReplicaInbox replica;
    final ReadExecutor reads;
    final SharedLimit outstanding;
    final SharedLimit outstandingBytes = new SharedLimit(RequestLimits.OUTSTANDING_BYTES_MAX);
    private final LongReplyQueue longReplies;
    private final Predicate<ConnectRequest> throttle;
    private volatile AdmissionLimits admission;
    private final Acls enforced;
    private volatile AdminRequests admin = AdminRequests.NONE;
    private volatile Predicate<List<Id>> administrators;
    private final AtomicLong largeBytes = new AtomicLong();
    private final AtomicLong returned = new AtomicLong();

    /**
     * @param throttle whether a session may be opened now
     */
    public ConnectionContext(
            SharedState shared,
            PeerPorts ports,
            ReplicaInbox replica,
            RequestLimits limits,
            AdmissionLimits admission,
            Predicate<ConnectRequest> throttle) {
        this.shared = shared;
        this.limits = limits;
        this.clock = ports.clock();
        this.events = ports.events();
        this.replica = replica;
        this.reads = new ReadExecutor(shared, events);
        this.outstanding = new SharedLimit(limits.outstandingMax());
        this.longReplies = new LongReplyQueue(clock);
        this.admission = admission;
        this.throttle = throttle;
        this.enforced = shared.acls().enforced();
        setAdministrators(List.of());
    }

    /** Sets who answers administrators, and who is one besides the super user. */
    public void administer(AdminRequests handler, List<Id> named) {
        admin = handler;
        setAdministrators(named);
    }

    public void setAdministrators(List<Id> named) {
        administrators = administratorsOf(named);
        shared.access().setAdministrators(administrators);
    }

    /** Matches the super user and these identities. */
    public Predicate<List<Id>> administratorsOf(List<Id> named) {
        List<Acl> acl = named.stream().map(id -> new Acl(Acl.ALL, id)).toList();
        return identities ->
                acl.isEmpty()
                        ? identities.contains(Acls.SUPER)
                        : enforced.allows(acl, Acl.ADMIN, identities);
    }

    public LongReplyQueue longReplies() {
        return longReplies;
    }

    AdminRequests admin() {
        return admin;
    }

    /** Only the configuration decides, because any client may have written an ACL in the tree. */
    public boolean isAdministrator(List<Id> identities) {
        return administrators.test(identities);
    }

    /** Applies to what clients ask for from now on. */
    public void change(RequestLimits requests, AdmissionLimits next) {
        limits = requests;
        outstanding.resize(requests.outstandingMax());
        admission = next;
    }

    /** Whether the throttle lets the client in. If not, it is disconnected without an answer. */
    boolean admit(ConnectRequest request) {
        return throttle.test(request);
    }

    /** Clients that came back with a session, since the start. */
    public long returnedCount() {
        return returned.get();
    }

    void open(ClientHandle connection, ConnectRequest request, int timeoutMillis, OpenStep step) {
        if (request.sessionId() != 0 && step != OpenStep.AFTER_LOGIN) {
            returned.incrementAndGet();
        }
        replica.submit(
                new ReplicaMessage.OpenSession(
                        connection,
                        request.lastZxidSeen(),
                        timeoutMillis,
                        request.sessionId(),
                        request.password(),
                        request.hasReadOnly(),
                        request.readOnly(),
                        step));
    }

    int clampTimeout(int askedMillis) {
        AdmissionLimits now = admission;
        return Math.clamp(
                askedMillis, now.minSessionTimeoutMillis(), now.maxSessionTimeoutMillis());
    }

    /**
     * Reserves room for a large request. If there is none it returns false, and the client is
     * disconnected.
     */
    boolean admitLarge(int bytes) {

        if (largeBytes.addAndGet(bytes) > admission.largeRequestMaxBytes()) {
            largeBytes.addAndGet(-bytes);
            events.largeRequestRefused(bytes);
            return false;
        }
        return true;
    }

    void releaseLarge(int bytes) {
        largeBytes.addAndGet(-bytes);
    }
}
