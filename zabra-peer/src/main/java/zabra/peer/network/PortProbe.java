package zabra.peer.network;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.Consumer;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.CallPacket;
import zabra.protocol.quorum.QuorumMessage.Probed;

/**
 * Proves that a new connection reaches a server at one of its ports. It sends a greeting, which the
 * server answers with its number. An open connection alone proves nothing: a proxy may have
 * accepted it, and TLS or SASL may still refuse this server. The greeting names its sender, so that
 * it meets the gate of that port. Loop only.
 */
final class PortProbe implements Dialer.Outcome {
    /** How a port decides about a server that connects. */
    interface Gate {
        boolean admits(long sid, String address);
    }

    /** The leader has its own limit. This one only frees the connection. */
    private static final int ANSWER_MILLIS = 10_000;

    /** Longer than a jumbo frame, so that a path that drops large packets fails the probe. */
    private static final int REPLY_BYTES = 9_216;

    private final Loop loop;
    private final long sid;
    private final Consumer<JuteWriter> greeting;
    private final Consumer<ProbeResult> result;

    /**
     * @param result is called once
     */
    PortProbe(Loop loop, long sid, Consumer<JuteWriter> greeting, Consumer<ProbeResult> result) {
        this.greeting = greeting;
        this.loop = loop;
        this.sid = sid;
        this.result = result;
    }

    /** The greeting of the quorum port is an empty call. */
    static PortProbe ofQuorumPort(Loop loop, long sender, long sid, Consumer<ProbeResult> result) {
        CallPacket greeting = new CallPacket(new byte[0], OptionalLong.of(sender));
        return new PortProbe(loop, sid, greeting::write, result);
    }

    /** What that server replies to a greeting on this connection. */
    static byte[] reply(long sid, OptionalLong sender, Wire wire, Gate gate) {
        return sender.isEmpty() || gate.admits(sender.getAsLong(), wire.remoteHost())
                ? reply(sid)
                : refusal(sid);
    }

    private static byte[] refusal(long sid) {
        return ByteBuffer.allocate(Long.BYTES).putLong(sid).array();
    }

    /** What that server replies if it admits the sender. */
    static byte[] reply(long sid) {
        return ByteBuffer.allocate(REPLY_BYTES).putLong(sid).array();
    }

    @Override
    public void connected(Wire wire) {
        Connection connection = new Connection(wire);
        wire.receive(connection);
        JuteWriter out = new JuteWriter();
        greeting.accept(out);
        wire.send(out.array(), out.position(), () -> {});
    }

    @Override
    public void failed(String problem) {
        result.accept(failure(problem.isEmpty() ? "no connection" : problem));
    }

    @Override
    public void timedOut(String problem) {
        result.accept(new ProbeResult(ProbeResult.Kind.SILENT, problem));
    }

    private static ProbeResult failure(String problem) {
        return new ProbeResult(ProbeResult.Kind.FAILED, problem);
    }

    private final class Connection extends CallConnection {
        private final Loop.Timer timeout =
                loop.after(ANSWER_MILLIS, () -> end(ProbeResult.NO_ANSWER));
        private boolean reported;

        Connection(Wire wire) {
            super(wire, REPLY_BYTES);
        }

        @Override
        void received(CallPacket reply) {
            if (Arrays.equals(reply.data(), refusal(sid))) {
                end(failure(Probed.NOT_ADMITTED));
            } else {
                end(
                        Arrays.equals(reply.data(), reply(sid))
                                ? ProbeResult.ADMITTED
                                : failure("another server answers there"));
            }
        }

        private void end(ProbeResult found) {
            // A connection with TLS takes a second to close.
            report(found);
            wire.close();
        }

        @Override
        public void closed() {
            report(
                    new ProbeResult(
                            wire.hasTimedOut() ? ProbeResult.Kind.SILENT : ProbeResult.Kind.FAILED,
                            wire.whyClosed()
                                    .orElse("the connection was closed without an answer")));
        }

        private void report(ProbeResult found) {
            if (!reported) {
                reported = true;
                timeout.cancel();
                result.accept(found);
            }
        }
    }
}
