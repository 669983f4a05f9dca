package zabra.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import javax.security.sasl.SaslClient;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.SetWatches;

/** Prepares a new connection: logs in, sends the credentials, and sets the watches again. */
final class Handshake {
    private static final byte[] EMPTY = {};

    private final FrameSocket wire;
    private final Events events;
    private int xid;

    /** Receives watch events that arrive during the handshake. */
    interface Events {
        void onEvent(ReplyHeader header, JuteReader in);
    }

    Handshake(FrameSocket wire, Events events) {
        this.wire = wire;
        this.events = events;
    }

    /**
     * Logs in by SASL. A server without SASL sends no challenge, and the client continues.
     *
     * @throws ClientException where the server does not believe us
     */
    void logIn(Login login, InetSocketAddress server) throws IOException {
        SaslClient client = login.begin(server);
        try {
            byte[] token = client.hasInitialResponse() ? client.evaluateChallenge(EMPTY) : EMPTY;
            while (token != null) {
                byte[] said = token;
                JuteReader in = ask(++xid, OpCode.SASL, body -> body.writeBuffer(said));
                byte[] challenge = in.readBuffer();
                if (client.isComplete() || challenge == null) {
                    return;
                }
                token = client.evaluateChallenge(challenge);
            }
        } finally {
            client.dispose();
        }
    }

    void authenticate(List<Auth> auths) throws IOException {
        for (Auth auth : auths) {
            ask(RequestHeader.AUTH_XID, OpCode.AUTH, auth::write);
        }
    }

    void watch(List<SetWatches> requests) throws IOException {
        for (SetWatches request : requests) {
            boolean persistent =
                    !request.persistent().isEmpty() || !request.persistentRecursive().isEmpty();
            // Servers before 3.6 know only the first one.
            OpCode op = persistent ? OpCode.SET_WATCHES2 : OpCode.SET_WATCHES;
            ask(RequestHeader.SET_WATCHES_XID, op, body -> request.write(body, op));
        }
    }

    private JuteReader ask(int number, OpCode op, Consumer<JuteWriter> body) throws IOException {
        wire.send(out -> {
            new RequestHeader(number, op.code()).write(out);
            body.accept(out);
        });
        while (true) {
            JuteReader in = wire.read();
            ReplyHeader header = ReplyHeader.read(in);
            if (header.xid() == ReplyHeader.NOTIFICATION_XID) {
                events.onEvent(header, in);
            } else if (header.xid() != number) {
                throw new IOException("the reply to " + header.xid() + " came for " + number);
            } else if (header.error() == ErrorCode.OK.code()) {
                return in;
            } else {
                throw ClientException.refused(header.error(), null);
            }
        }
    }
}
