package zabra.simulator.check;

import java.util.List;
import java.util.stream.Stream;
import zabra.protocol.Id;

/** One connection of a client, from its ConnectRequest on, as the client sees it. */
public final class Connection {
    private final String server;
    private final int askedMillis;
    private final long lastZxidSeen;
    private final long sentMicros;
    private final boolean first;
    private Session session;
    private List<Id> identities = List.of(Permissions.ADDRESS);
    private int grantedMillis;
    private boolean keeperForm;
    private boolean movesLater;
    private boolean hadReply;
    private boolean slow;
    private boolean asksToClose;
    private boolean closed;

    /**
     * @param session null if it asks for a new one
     * @param askedMillis the session timeout in its ConnectRequest
     * @param sentMicros when it sends that
     */
    public Connection(
            String server, Session session, int askedMillis, long lastZxidSeen, long sentMicros) {
        this.sentMicros = sentMicros;
        this.first = session == null;
        this.server = server;
        this.session = session;
        this.askedMillis = askedMillis;
        this.lastZxidSeen = lastZxidSeen;
    }

    public String server() {
        return server;
    }

    /** Null until the server has opened a new session. */
    public Session session() {
        return session;
    }

    int askedMillis() {
        return askedMillis;
    }

    long lastZxidSeen() {
        return lastZxidSeen;
    }

    long sentMicros() {
        return sentMicros;
    }

    /** Whether it asks for a new session. */
    boolean isFirst() {
        return first;
    }

    /** The ConnectResponse has come. */
    public void setAccepted(Session accepted, int timeoutMillis) {
        session = accepted;
        grantedMillis = timeoutMillis;
    }

    public boolean isAccepted() {
        return grantedMillis > 0;
    }

    /** The timeout that the client counts with. */
    public int timeoutMillis() {
        return isAccepted() ? grantedMillis : askedMillis;
    }

    /** The client has sent this {@code user:password}. */
    public void addLogin(String login) {
        Id digest = Permissions.digest(login);
        Stream<Id> more =
                login.equals(Permissions.SUPER_LOGIN)
                        ? Stream.of(Permissions.SUPER, digest)
                        : Stream.of(digest);
        identities = Stream.concat(identities.stream(), more).distinct().toList();
    }

    List<Id> identities() {
        return identities;
    }

    public boolean isSuper() {
        return identities.contains(Permissions.SUPER);
    }

    /** Its first request asks for Keeper's feature flags. */
    public void setKeeperForm() {
        keeperForm = true;
    }

    boolean hasKeeperForm() {
        return keeperForm;
    }

    void setHadReply() {
        hadReply = true;
    }

    /** Whether a request was answered, other than a ping, a login or setWatches. */
    boolean hadReply() {
        return hadReply;
    }

    /** Its client stops reading for a while. */
    public void setSlow() {
        slow = true;
    }

    boolean isSlow() {
        return slow;
    }

    void setAsksToClose() {
        asksToClose = true;
    }

    /** Whether its client has sent closeSession. */
    boolean asksToClose() {
        return asksToClose;
    }

    /** The client uses it no more. The server may not know that yet. */
    public void setClosed() {
        closed = true;
    }

    public boolean isClosed() {
        return closed;
    }

    @Override
    public String toString() {
        return (session == null ? "a new session" : session) + " at " + server;
    }

    /** Its server may wait for a login, or for restored watches, before the session moves. */
    void setMovesLater() {
        movesLater = true;
    }

    /** Whether the ConnectResponse only says that the session is alive, and has not moved it. */
    boolean isAnsweredBeforeLogin() {
        return movesLater && !isFirst();
    }
}
