package zabra.peer.network;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerAddress;
import zabra.protocol.quorum.PeerState;

/**
 * The election connection to one other server. At most one is open, and at most one is being
 * opened. A connection on which our questions get no answer is given up. Loop only.
 *
 * <p>At most one vote waits to be sent, and a newer one replaces it, because only the newest
 * counts. If no vote waits when a connection opens, the last one is sent again, because it may have
 * been lost with the old connection.
 */
final class ElectionConnection {
    /** What is being done to get a connection. */
    private enum Effort {
        NONE,
        /** Connecting. */
        DIALING,
        /**
         * We connected to a server with a larger number, introduced ourselves, and closed the
         * connection. That server must call back.
         */
        AWAITING_CALL
    }

    /** A long syncLimit is meant for large transfers, and must not delay an election. */
    private static final int ANSWER_MILLIS_MAX = 10_000;

    private final ElectionPort port;
    private final long sid;

    /** The open connection; null for none. */
    private Wire open;

    /**
     * The server runs or ran, or has connected to us. If it is our part to connect, it waits for
     * us.
     */
    private boolean expected;

    private boolean sending;
    private Notification waiting;
    private Notification last;

    /** The time of the oldest question on the open connection without an answer. */
    private long askedNanos;

    /** The time of our last question. */
    private long askedAgainNanos;

    private boolean asking;

    /** The time of the oldest query on the open connection without an answer. */
    private OptionalLong queriedNanos = OptionalLong.empty();

    /** The connections that were given up for a query since a leader has last worked. */
    private int failedQueries;

    private long renewals;

    /** Its last vote had the form of before ZooKeeper 3.5. */
    private boolean isOld;

    private Effort effort = Effort.NONE;

    /**
     * The server connected to us although {@link #open} was open. So that connection is lost,
     * unless a new one comes.
     */
    private Wire doubted;

    /**
     * The server connected to us while we were connecting. If our attempt fails we try again,
     * because the server may have moved.
     */
    private boolean called;

    /**
     * Other places where the server may be, learned from its last connection. For a member of the
     * ensemble they are used once.
     */
    private List<List<PeerAddress>> elsewhere = List.of();

    /** The present attempt while the effort is {@link Effort#DIALING}. */
    private Attempt attempt;

    private Loop.Timer timer;
    private int redialMillis;

    ElectionConnection(ElectionPort port, long sid) {
        this.port = port;
        this.sid = sid;
        this.redialMillis = port.options().redialMinMillis();
    }

    long sid() {
        return sid;
    }

    void send(Notification notification) {
        if (open != null && (isUnanswered(notification) || isQueryUnanswered(notification))) {
            port.log()
                    .info(
                            "No answer from server "
                                    + sid
                                    + " on an open election connection: reconnecting");
            Wire dead = open;
            lost("no answer");
            dead.close();
        }
        waiting = notification;
        if (open == null) {
            dial();
        } else {
            pump();
        }
    }

    /** Sends the message now or never, because the next heartbeat brings a newer one. */
    void send(LeaseMessage message) {
        if (open == null) {
            dial();
        } else if (open.isWritable()) {
            JuteWriter out = new JuteWriter();
            message.write(out);
            open.send(out.array(), out.position(), () -> {});
        }
    }

    /**
     * Whether our questions get no answer. A server that looks for a leader sends questions.
     * Another server answers if it has a leader, and sends its own questions if it looks for one,
     * too. If neither comes, the connection is dead, even if it looks open here: the other side or
     * a firewall may have forgotten it, and TCP notices this only after many minutes. A new
     * connection shows the truth.
     *
     * <p>An answer gets no answer. The last question of an election may get none either, because
     * there was a leader then.
     */
    private boolean isUnanswered(Notification next) {
        long now = port.loop().nanos();
        long most =
                TimeUnit.MILLISECONDS.toNanos(
                        Math.min(port.options().silenceMillis(), ANSWER_MILLIS_MAX));
        boolean another =
                !asking
                        || last == null
                        || (last.electionEpoch() != next.electionEpoch()
                                && now - askedAgainNanos > most);
        asking = next.state() == PeerState.LOOKING || next.query();
        askedAgainNanos = now;
        if (another) {
            askedNanos = now;
        }
        return asking && !another && now - askedNanos >= most;
    }

    /** The same sooner, for a query. The network may be slow, so each attempt gets more time. */
    private boolean isQueryUnanswered(Notification next) {
        long now = port.loop().nanos();
        if (!next.query() || port.queryMillis() == 0) {
            return false;
        }
        if (renewals != port.renewals()) {
            renewals = port.renewals();
            failedQueries = 0;
        }
        if (queriedNanos.isEmpty()) {
            queriedNanos = OptionalLong.of(now);
        }
        long most = TimeUnit.MILLISECONDS.toNanos(port.queryMillis() << failedQueries);
        if (now - queriedNanos.getAsLong() < most) {
            return false;
        }
        failedQueries = Math.min(failedQueries + 1, Byte.SIZE);
        return true;
    }

    /** The host at the other end of the open connection; empty if there is none. */
    String remoteHost() {
        return open == null ? "" : open.remoteHost();
    }

    void dialUnlessOpen() {
        if (open == null) {
            dial();
        }
    }

    /**
     * A server with a smaller number connected, and asks to be called back.
     *
     * @param places other places where it may be than in the configuration, the most likely first
     */
    void callBack(List<List<PeerAddress>> places) {
        expected = true;
        elsewhere = places;
        doubted = open;
        if (effort == Effort.DIALING) {
            called = true;
            attempt.alsoTry(places);
        } else {
            dial();
        }
    }

    /** This is the connection from now on. */
    void opened(Wire wire) {
        Wire old = open;
        open = wire;
        doubted = null;
        expected = true;
        sending = false;
        asking = false;
        queriedNanos = OptionalLong.empty();
        if (effort != Effort.DIALING) {
            cancelTimer();
            effort = Effort.NONE;
        }
        if (old != null) {
            old.close();
        }
        wire.breakWhenSilent(port.options().silenceMillis());
        port.reachable(sid);
        if (waiting == null) {
            waiting = last;
        }
        pump();
    }

    void received(Wire wire, Notification notification) {
        if (wire.equals(open) && !port.isStopped()) {
            asking = false;
            queriedNanos = OptionalLong.empty();
            // Not before: a proxy accepts a connection also where no server is.
            redialMillis = port.options().redialMinMillis();
            noteVersion(notification);
            port.vote(sid, wire.remoteHost(), notification);
        }
    }

    void received(Wire wire, LeaseMessage message) {
        if (wire.equals(open) && !port.isStopped()) {
            queriedNanos = OptionalLong.empty();
            port.leaseMessage(sid, message);
        }
    }

    private void noteVersion(Notification notification) {
        boolean old = notification.config() == null;
        if (old && !isOld) {
            port.log()
                    .warn(
                            "Server "
                                    + sid
                                    + " runs ZooKeeper 3.4. It leaves out changes that came with"
                                    + " 3.5, such as containers, and says nothing, so data can be"
                                    + " lost: stop all servers, and start Zabra on their"
                                    + " directories");
        }
        isOld = old;
    }

    void closed(Wire wire) {
        if (wire.equals(open) && !port.isStopped()) {
            port.log().info("Election connection to server " + sid + " lost");
            lost(wire.whyClosed().orElse("connection lost"));
        }
    }

    private void lost(String problem) {
        open = null;
        doubted = null;
        sending = false;
        unreachable(problem);
    }

    private void dial() {
        if (effort != Effort.NONE) {
            return;
        }
        cancelTimer();
        effort = Effort.DIALING;
        called = false;
        List<List<PeerAddress>> places = new ArrayList<>();
        places.add(port.configured(sid));
        places.addAll(elsewhere);
        if (port.isMember(sid)) {
            elsewhere = List.of();
        }
        attempt = new Attempt(port.loop(), port.dialer(), new Answer());
        attempt.start(places);
    }

    private void connected(Wire wire) {
        effort = Effort.NONE;
        if (port.isStopped()) {
            wire.close();
        } else if (sid > port.sid()) {
            askToBeCalled(wire);
        } else {
            port.introduce(wire, () -> {});
            opened(wire);
            wire.receive(new ElectionReceiver(port, wire, this));
        }
    }

    private void notConnected(String problem) {
        effort = Effort.NONE;
        if (port.isStopped()) {
            return;
        }
        if (called) {
            dial();
        } else if (open == null) {
            unreachable(problem);
        } else if (open.equals(doubted)) {
            // The other server would not have connected if this connection were open at its end.
            open.close();
        }
    }

    private void askToBeCalled(Wire wire) {
        if (open != null) {
            wire.close();
            return;
        }
        port.introduce(wire, wire::close);
        effort = Effort.AWAITING_CALL;
        timer = port.loop().after(port.options().callBackMillis(), () -> notCalled(wire));
    }

    /** The server may have refused the TLS handshake or the login on the given connection. */
    private void notCalled(Wire asked) {
        timer = null;
        effort = Effort.NONE;
        String problem =
                asked.whyClosed()
                        .map(why -> "refuses this server: " + why)
                        .orElse(
                                "accepts connections, but does not answer: it may be frozen, have"
                                        + " other settings for TLS or logins, or be unable to reach"
                                        + " this server's election port");
        port.log().info("Server " + sid + " " + problem);
        unreachable("it " + problem);
    }

    /**
     * There is no connection. If it is our part to connect to a voter that was connected before, we
     * try again and again, so that we know whether it runs. A server that connects to us will do so
     * when it is back.
     */
    private void unreachable(String problem) {
        port.unreachable(sid, problem);
        boolean ours = expected && sid < port.sid() && port.isVoter(sid);
        if (ours && effort == Effort.NONE && timer == null) {
            timer = port.loop().after(redialMillis, this::redial);
            redialMillis = Math.min(2 * redialMillis, port.options().redialMaxMillis());
        }
        if (effort == Effort.NONE && timer == null) {
            port.idle(this);
        }
    }

    private void redial() {
        timer = null;
        if (open == null && !port.isStopped()) {
            dial();
        }
    }

    private void pump() {
        if (open == null || sending || waiting == null) {
            return;
        }
        Wire wire = open;
        JuteWriter out = new JuteWriter();
        waiting.write(out);
        last = waiting;
        waiting = null;
        sending = true;
        wire.send(out.array(), out.position(), () -> sent(wire));
    }

    private void sent(Wire wire) {
        if (wire.equals(open)) {
            sending = false;
            pump();
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    void stop() {
        cancelTimer();
        if (open != null) {
            open.close();
        }
    }

    private final class Answer implements Dialer.Outcome {
        @Override
        public void connected(Wire wire) {
            ElectionConnection.this.connected(wire);
        }

        @Override
        public void failed(String problem) {
            notConnected(problem);
        }
    }
}
