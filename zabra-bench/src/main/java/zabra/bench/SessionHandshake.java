package zabra.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.security.sasl.SaslException;
import zabra.client.ConnectString;
import zabra.client.session.SaslExchange;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;

/**
 * Opens or resumes a session on a new connection, and then sends the target's login and identities.
 */
public final class SessionHandshake {

    private final BenchTarget target;
    private final InetSocketAddress server;
    private final StreamChannel channel;
    private ConnectResponse response;
    private SaslExchange sasl;
    private int authSent;

    public SessionHandshake(BenchTarget target, InetSocketAddress server, StreamChannel channel) {
        this.target = target;
        this.server = server;
        this.channel = channel;
    }

    /** Sends the connect request. The id 0 asks for a new session. */
    public void start(long id, byte[] password) throws IOException {
        JuteWriter out = new JuteWriter();
        int mark = out.beginFrame();
        int timeout = target.sessionTimeoutMillis();
        new ConnectRequest(0, 0, timeout, id, password, true, false).write(out);
        out.endFrame(mark);
        channel.write(ByteBuffer.wrap(out.toByteArray()));
    }

    /**
     * Handles a frame of the server.
     *
     * @return the connect response, which may be a refusal; null until the handshake is over
     * @throws BenchException if the login fails
     */
    public ConnectResponse onFrame(byte[] frame) throws IOException {
        try {
            JuteReader in = new JuteReader(frame);
            if (authSent > 0) {
                if (ReplyHeader.read(in).error() != 0) {
                    throw new SaslException("the server refused the identity of --auth");
                }
                return nextAuth();
            }
            byte[] token = response == null ? firstToken(in) : nextToken(in);
            if (token == null) {
                return nextAuth();
            }
            byte[] request = RequestFrames.frame(OpCode.SASL, out -> out.writeBuffer(token));
            channel.write(ByteBuffer.wrap(request));
            return null;
        } catch (SaslException e) {
            throw new BenchException(
                    "cannot log in to " + ConnectString.of(server) + ": " + e.getMessage(), e);
        }
    }

    /** Sends the next identity and returns null, or returns the response if none is left. */
    private ConnectResponse nextAuth() throws IOException {
        if (response.isRefused() || authSent == target.auth().size()) {
            return response;
        }
        BenchTarget.Auth auth = target.auth().get(authSent++);
        byte[] secret = auth.secret().getBytes(StandardCharsets.UTF_8);
        byte[] request =
                RequestFrames.frame(
                        OpCode.AUTH,
                        out -> out.writeInt(0).writeString(auth.scheme()).writeBuffer(secret));
        channel.write(ByteBuffer.wrap(request).putInt(Integer.BYTES, RequestHeader.AUTH_XID));
        return null;
    }

    private byte[] firstToken(JuteReader in) throws SaslException {
        response = ConnectResponse.read(in);
        if (response.isRefused() || target.login().isEmpty()) {
            return null;
        }
        sasl = new SaslExchange(target.login().get().begin(server));
        return sasl.firstToken();
    }

    private byte[] nextToken(JuteReader in) throws SaslException {
        int error = ReplyHeader.read(in).error();
        if (error != 0 && error != ErrorCode.UNIMPLEMENTED.code()) {
            throw new SaslException("authentication failed");
        }
        // A server without SASL sends no challenge, and serves the session anyway.
        return sasl.nextToken(error == 0 ? in.readBuffer() : null);
    }
}
