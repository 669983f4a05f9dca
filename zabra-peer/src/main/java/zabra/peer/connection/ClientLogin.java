package zabra.peer.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.RequestLimits;
import zabra.peer.output.ReplyFrames;
import zabra.peer.port.SaslExchange;
import zabra.peer.port.Transport;
import zabra.protocol.ErrorCode;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.tree.acl.Acls;
import zabra.tree.acl.AuthProvider;
import zabra.tree.acl.Authentication;

/**
 * The identities of a client: its address, and what its authentication packets and SASL tokens
 * prove. It answers these packets into the lane's buffer. Lane thread only, except for {@link
 * #identities}.
 */
final class ClientLogin {
    /** What happens to the connection after the answer. */
    enum Next {
        STAY,
        CLOSE_AFTER_FLUSH,
        ABORT
    }

    private static final String SASL = "sasl";
    private static final byte[] EMPTY = {};

    private final ConnectionContext context;
    private final LaneState lane;
    private final Transport transport;
    private volatile List<Id> identities;
    private final Account account;
    private long heapBytes;
    private long charged;
    private boolean enough;

    /** The limits from which {@link #enough} follows. */
    private RequestLimits checked;

    private int reportedIdentities = -1;

    ClientLogin(ConnectionContext context, LaneState lane, Transport transport) {
        this.context = context;
        this.lane = lane;
        this.transport = transport;
        this.identities = transport.identities();
        this.account = lane.memory.budget.of(MemoryKind.IDENTITIES);
        this.heapBytes = HeapBytes.ofIdentities(identities);
        this.enough = hasRequiredScheme();
    }

    /** Any thread. */
    List<Id> identities() {
        return identities;
    }

    /** Whether the client has an identity that this server requires. */
    @SuppressWarnings("ReferenceEquality") // Each request asks, and a reload replaces the object.
    boolean isEnough() {
        // A returning client that has to log in must do so even if a reload no longer requires it.
        if (enough && checked != context.limits) {
            enough = hasRequiredScheme();
        }
        return enough;
    }

    private boolean hasRequiredScheme() {
        checked = context.limits;
        Set<String> required = checked.requiredSchemes();
        for (int i = 0; !required.isEmpty() && i < identities.size(); i++) {
            String scheme = identities.get(i).scheme();
            if (required.contains(scheme) || scheme.equals(Acls.LOCAL_SCHEME)) {
                return true;
            }
        }
        return required.isEmpty();
    }

    /** Reports who writes in this session, unless that is already known. */
    void ordered(long sessionId, OpCode op) {
        if (reportedIdentities != identities.size()
                && op != OpCode.CLOSE_SESSION
                && op != OpCode.SYNC) {
            reportedIdentities = identities.size();
            context.events.sessionWrites(sessionId, transport.remoteAddress(), identities);
        }
    }

    /** The memory that the identities take. */
    long heapBytes() {
        return heapBytes;
    }

    /** The connection is closed. */
    void release() {
        account.add(-charged);
        charged = 0;
    }

    /** Returns false if there is no room for them. A few short identities always have room. */
    private boolean add(List<Id> proved) {
        List<Id> added = proved.stream().distinct().filter(id -> !identities.contains(id)).toList();
        if (added.isEmpty()) {
            return true;
        }
        long more = HeapBytes.ofIdentities(added);
        long total = heapBytes + more;
        if (total > lane.memory.budget.limits().identityBytesMax()
                || (total > MemoryLimits.SMALL_BYTES && account.isFull())) {
            context.events.limitReached(Limit.IDENTITIES, transport.remoteAddress());
            return false;
        }
        List<Id> all = new ArrayList<>(identities);
        all.addAll(added);
        identities = List.copyOf(all);
        enough = hasRequiredScheme();
        heapBytes = total;
        charged += more;
        account.add(more);
        return true;
    }

    /** Answers an authentication packet. */
    Next auth(int xid, JuteReader in) {
        Authentication outcome;
        try {
            // A provider may read the tree, and the read side of the lock must not be taken twice.
            lane.unlock();
            outcome = authenticate(in);
        } catch (MarshallingException e) {
            return malformed(xid, OpCode.AUTH);
        }
        if (outcome instanceof Authentication.Accepted(List<Id> proved) && !add(proved)) {
            outcome = Authentication.REFUSED;
        }
        return switch (outcome) {
            case Authentication.Accepted _ -> {
                ReplyFrames.writeReply(lane.out, xid, 0, ErrorCode.OK);
                yield Next.STAY;
            }
            case Authentication.Refused _ -> {
                ReplyFrames.writeReply(lane.out, xid, 0, ErrorCode.AUTHFAILED);
                yield Next.CLOSE_AFTER_FLUSH;
            }
            case Authentication.Closed _ -> Next.ABORT;
        };
    }

    /** Checks an authentication packet. Its scheme may be unknown. */
    private Authentication authenticate(JuteReader packet) {
        packet.readInt();
        String scheme = packet.readString();
        byte[] auth = packet.readBuffer();
        AuthProvider provider = scheme == null ? null : context.shared.acls().provider(scheme);
        Authentication outcome = Authentication.REFUSED;
        if (provider != null) {
            boolean known =
                    provider.comesWithConnection()
                            && identities.stream().anyMatch(id -> id.scheme().equals(scheme));
            outcome =
                    known
                            ? Authentication.NOTHING
                            : provider.authenticate(auth, transport.remoteHost());
        }
        if (!(outcome instanceof Authentication.Accepted)) {
            context.events.authFailed(scheme, transport.remoteHost());
        }
        return outcome;
    }

    /** Answers a SASL token. */
    Next sasl(int xid, JuteReader in) {
        SaslExchange exchange = transport.sasl();
        if (exchange == null) {
            ReplyFrames.writeSasl(lane.out, xid, ErrorCode.OK, null);
            return Next.STAY;
        }
        byte[] token;
        try {
            token = in.readBuffer();
        } catch (MarshallingException e) {
            return malformed(xid, OpCode.SASL);
        }
        // An exchange computes for a while, and writers must not wait for it.
        lane.unlock();
        switch (exchange.take(token == null ? EMPTY : token)) {
            case SaslExchange.Challenge(byte[] challenge) ->
                    ReplyFrames.writeSasl(lane.out, xid, ErrorCode.OK, challenge);
            case SaslExchange.Accepted(byte[] last, List<Id> proved) -> {
                if (!add(proved)) {
                    ReplyFrames.writeSasl(lane.out, xid, ErrorCode.AUTHFAILED, null);
                    return Next.CLOSE_AFTER_FLUSH;
                }
                ReplyFrames.writeSasl(lane.out, xid, ErrorCode.OK, last);
            }
            case SaslExchange.Refused(String why, boolean tolerated) -> {
                context.events.saslFailed(transport.remoteAddress(), why);
                boolean required = context.limits.requiredSchemes().contains(SASL);
                if (!tolerated || required) {
                    ReplyFrames.writeSasl(lane.out, xid, refusal(required), null);
                    return Next.CLOSE_AFTER_FLUSH;
                }
                ReplyFrames.writeSasl(lane.out, xid, ErrorCode.OK, null);
            }
        }
        return Next.STAY;
    }

    private static ErrorCode refusal(boolean required) {
        return required ? ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH : ErrorCode.AUTHFAILED;
    }

    private Next malformed(int xid, OpCode op) {
        context.events.undecodable(transport.remoteAddress(), op);
        ReplyFrames.writeReply(
                lane.out, xid, context.replica.lastZxid(), ErrorCode.MARSHALLINGERROR);
        return Next.STAY;
    }
}
