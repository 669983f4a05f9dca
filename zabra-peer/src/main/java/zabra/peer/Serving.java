package zabra.peer;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import zabra.peer.memory.Limit;
import zabra.protocol.ConnectRequest;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.tree.acl.Acls;
import zabra.tree.acl.AuthProvider;
import zabra.tree.acl.Authentication;

/** What all connections of a peer share. Any thread. */
public final class Serving {
    private final PeerOptions options;
    private final Clock clock;
    private final Replica replica;
    private final ReadExecutor reads;
    private final Acls acls;
    private final PeerEvents events;
    private final ConnectionThrottle throttle;
    private volatile Admission admission;
    private final AtomicLong largeBytes = new AtomicLong();
    private final AtomicLong returned = new AtomicLong();

    Serving(
            PeerOptions options,
            Clock clock,
            Replica replica,
            ReadExecutor reads,
            Acls acls,
            PeerEvents events,
            RandomGenerator random) {
        this.options = options;
        this.clock = clock;
        this.replica = replica;
        this.reads = reads;
        this.acls = acls;
        this.events = events;
        this.admission = Admission.of(options);
        this.throttle =
                new ConnectionThrottle(
                        options.connectionThrottle(), random, clock.monotonicMillis());
    }

    public PeerOptions options() {
        return options;
    }

    /** What clients may do at present. */
    public Admission admission() {
        return admission;
    }

    /** Applies to what clients ask for from now on. */
    public void change(Admission next) {
        admission = next;
        throttle.change(next.throttle());
    }

    Clock clock() {
        return clock;
    }

    ReadExecutor reads() {
        return reads;
    }

    /** The last applied transaction, as published by the replica. */
    long lastZxid() {
        return replica.lastZxid();
    }

    /** Passes a message to the replica when the lane's batch of input ends. */
    void bring(Inbound message) {
        replica.bring(message);
    }

    void disconnected(ClientConnection connection) {
        replica.submit(new Inbound.Disconnected(connection));
    }

    /**
     * Whether this server may serve the client. If not, the client is disconnected without an
     * answer.
     */
    boolean admit(ClientConnection connection, ConnectRequest request) {
        // A client that has seen a later state must not see an earlier one. The replica checks this
        // again when it opens the session; this check only answers sooner.
        if (request.lastZxidSeen() > lastZxid()) {
            events.clientAhead(connection.remoteAddress(), request.lastZxidSeen(), lastZxid());
            return false;
        }
        return throttle.admit(request.sessionId() != 0, clock.monotonicMillis());
    }

    /** How fast sessions may be opened. */
    public ConnectionThrottle throttle() {
        return throttle;
    }

    /** Clients that came back with a session, since the start. */
    public long returnedCount() {
        return returned.get();
    }

    void open(ClientConnection connection, ConnectRequest request, OpenStep step) {
        if (request.sessionId() != 0 && step != OpenStep.AFTER_LOGIN) {
            returned.incrementAndGet();
        }
        replica.submit(
                new Inbound.OpenSession(
                        connection,
                        request.lastZxidSeen(),
                        clampTimeout(request.timeoutMillis()),
                        request.sessionId(),
                        request.password(),
                        request.hasReadOnly(),
                        request.readOnly(),
                        step));
    }

    private int clampTimeout(int askedMillis) {
        Admission now = admission;
        return Math.clamp(
                askedMillis, now.minSessionTimeoutMillis(), now.maxSessionTimeoutMillis());
    }

    boolean isAuthenticatedEnough(List<Id> identities) {
        if (options.requiredSchemes().isEmpty()) {
            return true;
        }
        for (Id identity : identities) {
            if (options.requiredSchemes().contains(identity.scheme())) {
                return true;
            }
        }
        return false;
    }

    /**
     * The identities that an authentication packet proves. The scheme may be unknown.
     *
     * @param identities those that the connection has already
     */
    Authentication authenticate(JuteReader packet, String remoteHost, List<Id> identities) {
        packet.readInt();
        String scheme = packet.readString();
        byte[] auth = packet.readBuffer();
        AuthProvider provider = scheme == null ? null : acls.provider(scheme);
        Authentication outcome = Authentication.REFUSED;
        if (provider != null) {
            outcome =
                    provider.comesWithConnection() && has(identities, scheme)
                            ? Authentication.NOTHING
                            : provider.authenticate(auth, remoteHost);
        }
        if (!(outcome instanceof Authentication.Accepted)) {
            events.authFailed(scheme, remoteHost);
        }
        return outcome;
    }

    private static boolean has(List<Id> identities, String scheme) {
        return identities.stream().anyMatch(identity -> identity.scheme().equals(scheme));
    }

    void loginMissing(String remoteAddress) {
        events.loginMissing(remoteAddress, options.requiredSchemes());
    }

    void saslFailed(String remoteAddress, String why) {
        events.saslFailed(remoteAddress, why);
    }

    /**
     * Reserves room for a large request. If there is none it returns false, and the client is
     * disconnected.
     */
    boolean admitLarge(int bytes) {
        if (!isLarge(bytes)) {
            return true;
        }
        if (largeBytes.addAndGet(bytes) > admission.largeRequestMaxBytes()) {
            largeBytes.addAndGet(-bytes);
            events.largeRequestRefused(bytes);
            return false;
        }
        return true;
    }

    void releaseLarge(int bytes) {
        if (isLarge(bytes)) {
            largeBytes.addAndGet(-bytes);
        }
    }

    private boolean isLarge(int bytes) {
        return options.largeRequestThresholdBytes() >= 0
                && bytes > options.largeRequestThresholdBytes();
    }

    void frameTooLong(ClientConnection connection, int length) {
        events.frameTooLong(connection.remoteAddress(), length, options.maxFrameBytes());
    }

    void connectionFailed(ClientConnection connection, Throwable cause) {
        events.connectionFailed(connection.remoteAddress(), cause);
    }

    void limitReached(Limit limit, String remoteAddress) {
        events.limitReached(limit, remoteAddress);
    }
}
