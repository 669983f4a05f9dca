package zabra.simulator.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * A session lives for the timeout of its last ConnectResponse, counted from when its client sent
 * the last request that got an answer. It ends when it expires in the history, or when a server
 * says that it has ended.
 *
 * <p>That holds if the answer came from the server that ends the session, or if nothing has failed
 * since. Otherwise a server may have answered without being able to tell the leader. Its lease
 * allows that for a third of the timeout, so two thirds remain. ZooKeeper's timing has no such
 * bound.
 */
final class SessionsLiveAsTold implements Check {
    private static final String RULE = "a session lives as long as its client was told";

    /** Servers count in whole milliseconds. */
    private static final long ROUNDING_MICROS = 1_000;

    private static final long NO_EPOCH = -1;

    private final RuleCounts counts;

    private final Model model;
    private final boolean ensemble;
    private final boolean leases;
    private final Map<Long, Life> lives = new LinkedHashMap<>();

    /** The running process of each server. */
    private final Map<String, Server> servers = new LinkedHashMap<>();

    private final Map<Connection, Server> dialed = new LinkedHashMap<>();
    private long undisturbedSinceMicros = Long.MAX_VALUE;

    private static final class Server {
        long ledEpoch = NO_EPOCH;
    }

    private static final class Life {
        /** The last one that got a ConnectResponse. */
        Connection connection;

        Server server;
        int firstMillis;

        /** Those without a response. Each may still arrive, and then sets its timeout. */
        final List<Connection> attempts = new ArrayList<>();

        /** When the last request was sent that proves that the session was alive. */
        long sentMicros;

        /** The epoch that its server led then. */
        long ledEpoch;

        /** Whether its client has learned that the session is global. */
        boolean global;

        /** Whether a local session may be on its way to a global one. */
        boolean upgrading;
    }

    SessionsLiveAsTold(Model model, boolean ensemble, boolean leases, RuleCounts counts) {
        this.counts = counts;
        this.model = model;
        this.ensemble = ensemble;
        this.leases = leases;
    }

    @Override
    public void started(String server) {
        servers.put(server, new Server());
    }

    @Override
    public void serving(Ledger ledger, boolean leads, long epoch) {
        servers.get(ledger.server()).ledEpoch = leads ? epoch : NO_EPOCH;
    }

    @Override
    public void undisturbed(long sinceMicros) {
        undisturbedSinceMicros = sinceMicros;
    }

    private Life life(Session session) {
        return session == null ? null : lives.get(session.id());
    }

    @Override
    public void connecting(Connection connection) {
        dialed.put(connection, servers.get(connection.server()));
        Life life = life(connection.session());
        if (life != null) {
            life.attempts.add(connection);
        }
    }

    @Override
    public void connected(Connection connection) {
        Session session = connection.session();
        Life life = life(session);
        if (life == null && connection.isFirst()) {
            life = new Life();
            life.firstMillis = connection.timeoutMillis();
            life.global = model.isGlobal(session.id(), Long.MAX_VALUE);
            lives.put(session.id(), life);
        }
        if (session.isReadOnly()) {
            // It ends when its server finds a leader.
            lives.remove(session.id());
        } else if (life != null && !connection.isAnsweredBeforeLogin()) {
            moved(life, connection);
        }
    }

    private void moved(Life life, Connection connection) {
        life.attempts.remove(connection);
        life.connection = connection;
        life.server = dialed.remove(connection);
        renew(life, connection.sentMicros());
    }

    private static void renew(Life life, long sentMicros) {
        life.sentMicros = Math.max(life.sentMicros, sentMicros);
        life.ledEpoch = life.server.ledEpoch;
    }

    /**
     * A server answers reads and pings until it has applied the end of a session. So an answer only
     * counts if it comes while the session cannot have expired.
     */
    @Override
    public void answered(Connection connection, long sentMicros) {
        Life life = life(connection.session());
        if (life != null
                && connection.isAnsweredBeforeLogin()
                && life.attempts.contains(connection)) {
            // The session has moved after the login.
            moved(life, connection);
        }
        if (life != null
                && connection.session().nowMicros()
                        < life.sentMicros + promisedMicros(life, !ensemble)) {
            renew(life, sentMicros);
        }
    }

    @Override
    public void invoked(Operation operation) {
        Life life = life(operation.session());
        if (life == null) {
            return;
        }
        if (operation.op() == OpCode.CLOSE_SESSION) {
            lives.remove(operation.session().id());
        } else if (!life.global) {
            life.upgrading |=
                    operation.request().operations().stream().anyMatch(RequestBody::isEphemeral);
        }
    }

    @Override
    public void completed(Operation operation) {
        Life life = life(operation.session());
        if (life == null) {
            return;
        }
        if (operation.error() == ErrorCode.SESSIONEXPIRED.code() && life.global) {
            ended(life, !ensemble, "got SessionExpired");
        }
        life.global = life.global || model.isGlobal(operation.session().id(), operation.zxid());
    }

    @Override
    public void refused(Connection connection) {
        Life life = life(connection.session());
        if (life == null) {
            return;
        }
        if (life.global) {
            ended(life, !ensemble, "was refused");
        } else if (!life.upgrading && life.server.equals(dialed.remove(connection))) {
            ended(life, true, "was refused");
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (txn.txn() instanceof Txn.CloseSession) {
            Life life = lives.remove(txn.sessionId());
            if (life != null) {
                ended(life, !ensemble || life.ledEpoch == Zxid.epoch(zxid), "expired");
            }
        }
    }

    private void ended(Life life, boolean byItsServer, String how) {
        Session session = life.connection.session();
        long livedMicros = session.nowMicros() - life.sentMicros;
        long promisedMicros = promisedMicros(life, byItsServer);
        boolean isPromised = byItsServer || leases || isUndisturbed(life);
        if (counts.checkUnless(!isPromised, RULE) && livedMicros < promisedMicros) {
            throw new Violation(
                    RULE,
                    "%s was told %d ms, and %s %d ms after an answered request"
                            .formatted(
                                    life.connection,
                                    life.connection.timeoutMillis(),
                                    how,
                                    livedMicros / 1000));
        }
    }

    private boolean isUndisturbed(Life life) {
        return life.sentMicros >= undisturbedSinceMicros;
    }

    private long promisedMicros(Life life, boolean byItsServer) {
        long millis = life.connection.timeoutMillis();
        for (Connection attempt : life.attempts) {
            millis = Math.min(millis, attempt.askedMillis());
        }
        if (!ensemble && !life.server.equals(servers.get(life.connection.server()))) {
            // A single server logs only the first timeout, as ZooKeeper does.
            millis = Math.min(millis, life.firstMillis);
        }
        long micros = millis * 1000;
        return (byItsServer || isUndisturbed(life) ? micros : micros * 2 / 3) - ROUNDING_MICROS;
    }
}
