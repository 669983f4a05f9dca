package zabra.client.session;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.SetWatches;

/** Prepares a new connection: logs in, sends the credentials, and sets the watches again. */
final class Handshake {
    private static final int SASL_XID = 1;
    private static final long RETRY_MILLIS = 100;

    private record Step(int xid, JuteWriter frame) {}

    private final SessionMachine session;
    private final Driver driver;
    private final Connection connection;
    private final SessionOptions options;
    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    private @Nullable Step sent;
    private volatile @Nullable SaslExchange sasl;

    Handshake(
            SessionMachine session, Driver driver, Connection connection, SessionOptions options) {
        this.session = session;
        this.driver = driver;
        this.connection = connection;
        this.options = options;
    }

    void start(Collection<JuteWriter> credentials, List<SetWatches> watches) {
        credentials.forEach(frame -> steps.add(new Step(RequestHeader.AUTH_XID, frame)));
        for (SetWatches request : watches) {
            boolean persistent =
                    !request.persistent().isEmpty() || !request.persistentRecursive().isEmpty();
            // Servers before 3.6 know only SET_WATCHES.
            OpCode op = persistent ? OpCode.SET_WATCHES2 : OpCode.SET_WATCHES;
            steps.add(step(RequestHeader.SET_WATCHES_XID, op, out -> request.write(out, op)));
        }
        SessionOptions.SaslSource source = options.sasl();
        if (source == null) {
            sendNext();
            return;
        }
        computeToken(() -> {
            sasl = new SaslExchange(source.begin(connection.address().socket()));
            return exchange().firstToken();
        });
    }

    private static Step step(int xid, OpCode op, Consumer<JuteWriter> body) {
        return new Step(xid, Frames.request(xid, op, body));
    }

    private SaslExchange exchange() {
        return Objects.requireNonNull(sasl);
    }

    private void sendNext() {
        sent = steps.poll();
        if (sent == null) {
            session.onReady();
        } else {
            connection.send(sent.frame(), false, driver.nowMillis());
        }
    }

    void onReply(ReplyHeader header, JuteReader body) {
        Step step = sent;
        sent = null;
        if (step == null || step.xid() != header.xid()) {
            throw new MarshallingException("an unexpected reply to request " + header.xid());
        }
        ErrorCode error = ErrorCode.of(header.error());
        if (error == ErrorCode.OK && step.xid() == SASL_XID) {
            byte[] challenge = body.readBuffer();
            computeToken(() -> exchange().nextToken(challenge));
        } else if (error == ErrorCode.OK) {
            sendNext();
        } else if (error == ErrorCode.THROTTLEDOP) {
            steps.addFirst(step);
            driver.schedule(RETRY_MILLIS, ifOpen(this::sendNext));
        } else if (error == ErrorCode.AUTHFAILED
                || error == ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH) {
            session.end(SessionEvents.End.AUTH_FAILED, SessionMachine.AUTH_FAILED);
        } else {
            session.disconnect(
                    connection.address().name()
                            + " answers the handshake with error "
                            + header.error());
        }
    }

    private void computeToken(Callable<byte @Nullable []> computation) {
        driver.background(() -> {
            try {
                byte[] token = computation.call();
                driver.execute(ifOpen(() -> onToken(token)));
            } catch (Exception e) {
                // Kerberos may be unreachable for a while, so this does not end the session.
                driver.execute(
                        ifOpen(() ->
                                session.disconnect(
                                        Objects.requireNonNullElse(e.getMessage(), e.toString()))));
            }
        });
    }

    private void onToken(byte @Nullable [] token) {
        if (token != null) {
            steps.addFirst(step(SASL_XID, OpCode.SASL, out -> out.writeBuffer(token)));
        } else if (options.saslRequired() && !exchange().isComplete()) {
            session.end(
                    SessionEvents.End.AUTH_FAILED,
                    SessionMachine.AUTH_FAILED
                            + ": "
                            + connection.address().name()
                            + " offers no SASL login");
            return;
        }
        sendNext();
    }

    private Runnable ifOpen(Runnable task) {
        return () -> {
            if (!connection.isClosed()) {
                task.run();
            }
        };
    }
}
