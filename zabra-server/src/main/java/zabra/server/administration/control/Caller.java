package zabra.server.administration.control;

import java.util.List;
import java.util.Set;
import zabra.network.client.LocalSocket;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;

/**
 * Who asks for an operation.
 *
 * @param sessionId 0 without a session
 * @param address as Java prints it, such as {@code /10.0.0.7:40112}
 */
public record Caller(Origin origin, List<Id> identities, long sessionId, String address) {

    /** A member that asks for itself. */
    public static final Caller MEMBER = new Caller(Origin.MEMBER, List.of(), 0, "/:0");

    /** The system user of this server, or the server itself. */
    public static Caller localUser() {
        return user(LocalSocket.identities(), 0, "127.0.0.1");
    }

    /** What an entrance knows beside the identities. */
    public enum Origin {
        USER,
        MEMBER,
        WORD,
        WORD_FROM_THIS_MACHINE
    }

    public static Caller user(List<Id> identities, long sessionId, String host) {
        return new Caller(Origin.USER, identities, sessionId, "/" + host + ":0");
    }

    Caller without(Set<Id> lapsed) {
        return new Caller(
                origin,
                identities.stream().filter(id -> !lapsed.contains(id)).toList(),
                sessionId,
                address);
    }

    String host() {
        return address.substring(address.indexOf('/') + 1, address.lastIndexOf(':'));
    }

    /** Whether this is the system user of a member. */
    boolean isLocalUser() {
        return identities.stream().anyMatch(id -> id.scheme().equals(Acls.LOCAL_SCHEME));
    }
}
