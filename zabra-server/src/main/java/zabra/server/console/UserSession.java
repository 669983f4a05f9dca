package zabra.server.console;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import zabra.network.client.ClientListener;
import zabra.network.client.LocalConnection;
import zabra.network.sasl.SaslLogin;
import zabra.peer.port.Clock;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.server.administration.control.Caller;
import zabra.server.telemetry.status.ServerStatus;
import zabra.tree.acl.DigestAuthProvider;

/**
 * The client session in which the console acts for one user. It opens on demand, and closes before
 * it would expire. Thread-safe: requests run one after the other.
 */
final class UserSession {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final ConnectResponse NO_SESSION = ConnectResponse.refused(true);

    private final ClientListener listener;
    private final ServerStatus status;
    private final Clock clock;
    private final LocalConnection.Client client;
    private final Optional<Password> password;
    private final ReentrantLock lock = new ReentrantLock(true);

    /** Null while there is none. */
    private LocalConnection connection;

    private volatile ConnectResponse session = NO_SESSION;
    private int xid;
    private long sentMillis;
    private boolean ended;
    private volatile List<Id> identities;

    UserSession(
            ClientListener listener,
            ServerStatus status,
            Clock clock,
            LocalConnection.Client client,
            Optional<Password> password) {
        this.listener = listener;
        this.status = status;
        this.clock = clock;
        this.client = client;
        this.password = password;
        this.identities = client.identities();
    }

    LocalConnection.Client client() {
        return client;
    }

    boolean hasPassword() {
        return password.isPresent();
    }

    /** The scheme digest accepts any password. */
    boolean hasUncheckedPassword() {
        return password.isPresent() && !password.get().sasl();
    }

    /** Whether a reload has removed the user, or has changed the password. */
    boolean hasOutdatedPassword() {
        return password.filter(
                        own -> own.sasl() && !listener.acceptsPassword(own.user(), own.secret()))
                .isPresent();
    }

    /** 0 while no session is open. */
    long sessionId() {
        return session.sessionId();
    }

    /** The identities that the server accepted last. They stay known without a quorum. */
    List<Id> identities() {
        return identities;
    }

    /** The answer of the server to one request. */
    record Reply(ErrorCode error, JuteReader record) {
        /** Returns the record, or throws the error. */
        JuteReader require() throws ApiException {
            if (error != ErrorCode.OK) {
                throw ApiException.of(error);
            }
            return record;
        }
    }

    /** Sends a request, and returns the record of its reply. It never sends a request twice. */
    JuteReader request(OpCode op, Consumer<JuteWriter> record) throws ApiException {
        return requestAll(op, List.of(record)).getFirst().require();
    }

    /** Sends several requests at once. It fails only if the session does. */
    List<Reply> requestAll(OpCode op, List<Consumer<JuteWriter>> records) throws ApiException {
        lock.lock();
        try {
            if (!status.isServing()) {
                throw ApiException.noQuorum();
            }
            if (ended) {
                throw Logins.ended();
            }
            if (connection == null || !connection.isOpen()) {
                connect();
            }
            return sendAll(op, records);
        } catch (IOException e) {
            connection.close();
            throw ApiException.of(ErrorCode.CONNECTIONLOSS);
        } finally {
            lock.unlock();
        }
    }

    private void connect() throws IOException, ApiException {
        boolean continued = !session.isRefused() && openSession();
        if (!continued && !openSession()) {
            throw new IOException("the server refused a new session");
        }
        try {
            if (password.isPresent()) {
                logIn(password.get());
            }
        } catch (ApiException | SaslException e) {
            closeSession();
            throw ApiException.of(ErrorCode.AUTHFAILED);
        }
        identities = connection.identities();
    }

    /** Continues the last session, or opens one. Returns false if the last one has expired. */
    private boolean openSession() throws IOException {
        ConnectRequest request =
                new ConnectRequest(
                        0, 0, TIMEOUT_MILLIS, session.sessionId(), session.password(), true, true);
        session = NO_SESSION;
        connection = listener.connect(client);
        session = ConnectResponse.read(connection.exchange(request::write));
        if (session.isRefused()) {
            connection.close();
        }
        return !session.isRefused();
    }

    private void logIn(Password login) throws IOException, ApiException {
        if (!login.sasl()) {
            send(
                    OpCode.AUTH,
                    out ->
                            out.writeInt(0)
                                    .writeString(DigestAuthProvider.SCHEME)
                                    .writeString(login.user() + ":" + login.secret()));
            return;
        }
        SaslClient sasl = SaslLogin.byPassword(login.user(), login.secret());
        try {
            byte[] token = new byte[0];
            while (!sasl.isComplete()) {
                byte[] sent = token;
                byte[] challenge = send(OpCode.SASL, out -> out.writeBuffer(sent)).readBuffer();
                if (challenge == null) {
                    throw new SaslException("the server ignored the login");
                }
                token = sasl.evaluateChallenge(challenge);
            }
        } finally {
            sasl.dispose();
        }
    }

    private JuteReader send(OpCode op, Consumer<JuteWriter> record)
            throws IOException, ApiException {
        return sendAll(op, List.of(record)).getFirst().require();
    }

    private List<Reply> sendAll(OpCode op, List<Consumer<JuteWriter>> records) throws IOException {
        List<Consumer<JuteWriter>> frames = new ArrayList<>();
        for (Consumer<JuteWriter> record : records) {
            Consumer<JuteWriter> header = new RequestHeader(++xid, op.code())::write;
            frames.add(header.andThen(record));
        }
        sentMillis = clock.monotonicMillis();
        return connection.exchange(frames).stream()
                .map(reply -> new Reply(ErrorCode.of(ReplyHeader.read(reply).error()), reply))
                .toList();
    }

    /** Closes the session if half of its timeout has passed without a request. */
    void closeIfIdle() {
        if (lock.tryLock()) {
            try {
                if (clock.monotonicMillis() - sentMillis > session.timeoutMillis() / 2) {
                    closeSession();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /** Closes the session, and refuses further requests. */
    void end() {
        lock.lock();
        try {
            ended = true;
            closeSession();
        } finally {
            lock.unlock();
        }
    }

    private void closeSession() {
        if (connection == null) {
            return;
        }
        try {
            send(OpCode.CLOSE_SESSION, _ -> {});
        } catch (IOException | ApiException e) {
            // The session expires instead. It owns no znodes.
        }
        connection.close();
        connection = null;
        session = NO_SESSION;
    }

    /** This user, for the dispatcher. */
    Caller caller() {
        return Caller.user(identities, sessionId(), client.host());
    }
}
