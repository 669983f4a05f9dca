package zabra.interop.differential;

import java.util.List;
import java.util.stream.Stream;
import zabra.interop.wire.Request;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.SetWatches;

/**
 * Requests that Zabra answers otherwise than Apache ZooKeeper on purpose. The generator makes none
 * of them. docs/reference/differences.md lists each one with its reason, for users.
 *
 * <ul>
 *   <li>DELETE_CONTAINER from a client deletes any childless node there, without a look at its ACL.
 *   <li>CREATE_SESSION from a client is answered there by a second handshake reply.
 *   <li>CREATE_TTL with flags of another kind and a negative time to live ends the process there.
 *   <li>A wrong password evicts the session's live connection there; so we ask only for sessions
 *       that have none.
 *   <li>A client that returns to a session may close that session there, and shorten its timeout.
 *       Here protected ephemerals prevent both. So such a client logs in as the super user before
 *       it closes the session, and asks for no shorter timeout.
 *   <li>A quota node whose text is none makes all writes below it fail there.
 *   <li>The usage of a quota is there what its stats node says: a client may write it, it misses
 *       what happens while limits or stats are absent or under a quota further down, and it may
 *       become negative. Here usage is what is used.
 *   <li>A burst of creates may overshoot a hard quota there by as many as are under way, which
 *       depends on timing; so bursts are single requests where quotas refuse.
 *   <li>A list of watches that is null is found there only after the lists before it were replayed;
 *       so only the first one is null here.
 *   <li>SET_WATCHES sends events there for znodes that the client may not read.
 *   <li>A write behind a SET_ACL may be checked there against the old ACL, which depends on timing;
 *       so a SET_ACL ends its burst.
 *   <li>A ping is answered there in its turn; here it may overtake what waits for the disk, which
 *       clients expect of pings.
 *   <li>A part of a multi whose list of ACLs, or an id in it, is null fails the whole multi there,
 *       which takes a zxid or not depending on the exception that it runs into.
 *   <li>What is sent behind CLOSE_SESSION or behind an unknown opcode may or may not be answered
 *       there.
 * </ul>
 */
final class IntendedDivergences {
    private static final List<Integer> TYPES =
            List.of(OpCode.DELETE_CONTAINER.code(), OpCode.CREATE_SESSION.code());

    private IntendedDivergences() {}

    /** True if a multi with this part is answered differently on purpose. */
    static boolean coversInMulti(Request part) {
        return part.words().contains("acl=null") || part.words().contains("id=null]");
    }

    /** True if the servers answer this request differently on purpose. */
    static boolean covers(Request request) {
        return TYPES.contains(request.type());
    }

    /** The paths for which a setWatches may send events. Empty for other requests. */
    static List<String> mustBeReadable(Request request) {
        OpCode op = OpCode.of(request.type());
        if (op != OpCode.SET_WATCHES && op != OpCode.SET_WATCHES2) {
            return List.of();
        }
        try {
            SetWatches watches = SetWatches.read(new JuteReader(request.body()), op);
            return Stream.of(watches.data(), watches.exist(), watches.child())
                    .flatMap(List::stream)
                    .toList();
        } catch (MarshallingException e) {
            return List.of();
        }
    }
}
