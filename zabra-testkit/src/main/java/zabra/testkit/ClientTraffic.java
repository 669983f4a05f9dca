package zabra.testkit;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.Route;

/**
 * Reads the frames between clients and servers. It learns the passwords of sessions, and drops the
 * replies that a test wants to lose. Thread-safe.
 */
final class ClientTraffic {
    /** A greater length is the start of a four-letter word or of TLS. */
    private static final int FRAME_BYTES_MAX = 1 << 28;

    /** Matches any request if the prefix is null. */
    private record Loss(@Nullable String writePrefix, CompletableFuture<Void> done) {}

    /** A session, and the id of the server that accepted it last. */
    record Attachment(byte[] password, int server) {}

    private final Map<Long, Attachment> sessions = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<Void>> expiries = new ConcurrentHashMap<>();
    private final Queue<Loss> losses = new ConcurrentLinkedQueue<>();

    Relay.Filter newFilter(int server) {
        return new Conversation(server);
    }

    Attachment session(long id) {
        Attachment found = sessions.get(id);
        if (found == null) {
            throw new IllegalArgumentException(
                    "these servers have no session 0x"
                            + Long.toHexString(id)
                            + "; wait until the client has connected, and use no TLS");
        }
        return found;
    }

    CompletableFuture<Void> loseReply(@Nullable String writePrefix) {
        Loss loss = new Loss(writePrefix, new CompletableFuture<>());
        losses.add(loss);
        loss.done().whenComplete((done, cancelled) -> losses.remove(loss));
        return loss.done();
    }

    /** Runs an action with the password of a session. Its client cannot reconnect meanwhile. */
    void takeOver(long session, Consumer<byte[]> action) {
        byte[] password = session(session).password();
        expiries.put(session, new CompletableFuture<>());
        try {
            action.accept(password);
        } finally {
            expiries.remove(session).complete(null);
        }
    }

    void close() {
        losses.forEach(loss -> loss.done().cancel(false));
    }

    /** The path of a write, or of the first write in a multi; otherwise null. */
    private static @Nullable String writtenPath(int type, JuteReader body) {
        OpCode op = OpCode.of(type);
        if (op == null || !op.writesZnodes() || op.isOfKeeper() || op.route() == Route.UNKNOWN) {
            return null;
        }
        if (op.layout().beginsWithPath()) {
            return body.readString();
        }
        MultiHeader part = MultiHeader.read(body);
        for (; part.type() == OpCode.CHECK.code(); part = MultiHeader.read(body)) {
            body.readString();
            body.readInt();
        }
        return writtenPath(part.type(), body);
    }

    private final class Conversation implements Relay.Filter {
        private final Map<Integer, Loss> doomed = new ConcurrentHashMap<>();
        private final int server;

        Conversation(int server) {
            this.server = server;
        }

        @Override
        public void toServer(DataInputStream in, OutputStream out) throws IOException {
            copy(in, out, this::onConnectRequest, this::onRequest);
        }

        @Override
        public void toClient(DataInputStream in, OutputStream out) throws IOException {
            try {
                copy(
                        in,
                        out,
                        this::onConnectResponse,
                        reply -> !doomed.containsKey(reply.readInt()));
            } finally {
                doomed.values().forEach(loss -> loss.done().complete(null));
            }
        }

        private boolean onConnectRequest(JuteReader frame) {
            CompletableFuture<Void> expiry = expiries.get(ConnectRequest.read(frame).sessionId());
            if (expiry != null) {
                expiry.join();
            }
            return true;
        }

        private boolean onConnectResponse(JuteReader frame) {
            ConnectResponse response = ConnectResponse.read(frame);
            if (!response.isRefused()) {
                sessions.put(response.sessionId(), new Attachment(response.password(), server));
            }
            return true;
        }

        private boolean onRequest(JuteReader frame) {
            RequestHeader header = RequestHeader.read(frame);
            String path = writtenPath(header.type(), frame);
            for (Loss loss : List.copyOf(losses)) {
                boolean matches =
                        loss.writePrefix() == null
                                ? header.xid() >= 0
                                : path != null && path.startsWith(loss.writePrefix());
                if (matches && losses.remove(loss)) {
                    doomed.put(header.xid(), loss);
                    break;
                }
            }
            return true;
        }
    }

    /** Copies frames until a predicate refuses one. Anything else passes unchanged. */
    private static void copy(
            DataInputStream in,
            OutputStream out,
            Predicate<JuteReader> first,
            Predicate<JuteReader> later)
            throws IOException {
        for (Predicate<JuteReader> passes = first; ; passes = later) {
            byte[] head = in.readNBytes(Integer.BYTES);
            int length = head.length < Integer.BYTES ? -1 : new JuteReader(head).readInt();
            if (length < 0 || length > FRAME_BYTES_MAX) {
                out.write(head);
                in.transferTo(out);
                return;
            }
            byte[] frame = Arrays.copyOf(head, head.length + length);
            in.readFully(frame, head.length, length);
            try {
                if (!passes.test(new JuteReader().wrap(frame, head.length, length))) {
                    return;
                }
            } catch (MarshallingException e) {
                // The receiver decides what to do with a damaged frame.
            }
            out.write(frame);
        }
    }
}
