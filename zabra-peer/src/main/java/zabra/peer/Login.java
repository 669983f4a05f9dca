package zabra.peer;

import java.util.ArrayList;
import java.util.List;
import zabra.peer.memory.Account;
import zabra.peer.memory.Limit;
import zabra.peer.memory.MemoryKind;
import zabra.peer.memory.MemoryLimits;
import zabra.protocol.ErrorCode;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.tree.acl.Authentication;

/**
 * The identities of a client: its address, and what its authentication packets and SASL tokens
 * prove. It answers these packets into the lane's buffer. Lane thread only, except for {@link
 * #identities}.
 */
final class Login {
    /** What happens to the connection after the answer. */
    enum Next {
        STAY,
        CLOSE_AFTER_FLUSH,
        ABORT
    }

    private static final String SASL = "sasl";
    private static final byte[] EMPTY = {};

    private final Serving serving;
    private final Lane lane;
    private final Transport transport;
    private volatile List<Id> identities;
    private final Account account;
    private long heapBytes;
    private long charged;

    Login(Serving serving, Lane lane, Transport transport) {
        this.serving = serving;
        this.lane = lane;
        this.transport = transport;
        this.identities = transport.identities();
        this.account = lane.memory.budget.of(MemoryKind.IDENTITIES);
        this.heapBytes = HeapBytes.ofIdentities(identities);
    }

    /** Any thread. */
    List<Id> identities() {
        return identities;
    }

    /** Whether the client has an identity that this server requires. */
    boolean isEnough() {
        return serving.isAuthenticatedEnough(identities);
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
        if (total > serving.options().memory().identityBytesMax()
                || (total > MemoryLimits.SMALL_BYTES && account.isFull())) {
            serving.limitReached(Limit.IDENTITIES, transport.remoteAddress());
            return false;
        }
        List<Id> all = new ArrayList<>(identities);
        all.addAll(added);
        identities = List.copyOf(all);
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
            outcome = serving.authenticate(in, transport.remoteHost(), identities);
        } catch (MarshallingException e) {
            return malformed(xid);
        }
        if (outcome instanceof Authentication.Accepted(List<Id> proved) && !add(proved)) {
            outcome = Authentication.REFUSED;
        }
        return switch (outcome) {
            case Authentication.Accepted _ -> {
                Frames.writeReply(lane.out, xid, 0, ErrorCode.OK);
                yield Next.STAY;
            }
            case Authentication.Refused _ -> {
                Frames.writeReply(lane.out, xid, 0, ErrorCode.AUTHFAILED);
                yield Next.CLOSE_AFTER_FLUSH;
            }
            case Authentication.Closed _ -> Next.ABORT;
        };
    }

    /** Answers a SASL token. */
    Next sasl(int xid, JuteReader in) {
        SaslExchange exchange = transport.sasl();
        if (exchange == null) {
            Frames.writeSasl(lane.out, xid, ErrorCode.OK, null);
            return Next.STAY;
        }
        byte[] token;
        try {
            token = in.readBuffer();
        } catch (MarshallingException e) {
            return malformed(xid);
        }
        // An exchange computes for a while, and writers must not wait for it.
        lane.unlock();
        switch (exchange.take(token == null ? EMPTY : token)) {
            case SaslExchange.Challenge(byte[] challenge) ->
                    Frames.writeSasl(lane.out, xid, ErrorCode.OK, challenge);
            case SaslExchange.Accepted(byte[] last, List<Id> proved) -> {
                if (!add(proved)) {
                    Frames.writeSasl(lane.out, xid, ErrorCode.AUTHFAILED, null);
                    return Next.CLOSE_AFTER_FLUSH;
                }
                Frames.writeSasl(lane.out, xid, ErrorCode.OK, last);
            }
            case SaslExchange.Refused(String why, boolean tolerated) -> {
                serving.saslFailed(transport.remoteAddress(), why);
                boolean required = serving.options().requiredSchemes().contains(SASL);
                if (!tolerated || required) {
                    Frames.writeSasl(lane.out, xid, refusal(required), null);
                    return Next.CLOSE_AFTER_FLUSH;
                }
                Frames.writeSasl(lane.out, xid, ErrorCode.OK, null);
            }
        }
        return Next.STAY;
    }

    private static ErrorCode refusal(boolean required) {
        return required ? ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH : ErrorCode.AUTHFAILED;
    }

    private Next malformed(int xid) {
        Frames.writeReply(lane.out, xid, serving.lastZxid(), ErrorCode.MARSHALLINGERROR);
        return Next.STAY;
    }
}
