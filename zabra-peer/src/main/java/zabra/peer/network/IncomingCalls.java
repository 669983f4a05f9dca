package zabra.peer.network;

import zabra.protocol.quorum.CallPacket;

/**
 * Passes the calls of other members to a handler, and sends its replies. It answers a {@link
 * PortProbe} itself. Loop only.
 */
final class IncomingCalls {
    static final int CALLS_MAX = 64;
    static final int IDLE_MILLIS = 60_000;

    private final long sid;
    private final PortProbe.Gate gate;
    private final Loop loop;

    /**
     * A connection counts as new after each call, so the one that was idle longest closes first.
     */
    private final Strangers connections;

    /** Null until the server has started. */
    private MemberCalls.Handler handler;

    /** Calls that the handler has, also those whose connections are closed. */
    private int running;

    IncomingCalls(long sid, PortProbe.Gate gate, Loop loop, ConnectionLog log) {
        this.sid = sid;
        this.gate = gate;
        this.loop = loop;
        this.connections = new Strangers(loop, log, new StrangerOptions(CALLS_MAX, IDLE_MILLIS));
    }

    void answerWith(MemberCalls.Handler next) {
        handler = next;
    }

    Receiver accept(Wire wire) {
        connections.admit(wire);
        return new Connection(wire);
    }

    private final class Connection extends CallConnection {
        private boolean answering;

        Connection(Wire wire) {
            super(wire, MemberCalls.CALL_BYTES_MAX);
        }

        @Override
        void received(CallPacket call) {
            if (call.data().length == 0 && !answering) {
                answering = true;
                send(PortProbe.reply(sid, call.sender(), wire, gate), () -> {});
                return;
            }
            if (answering || handler == null || running == CALLS_MAX) {
                wire.close();
                return;
            }
            answering = true;
            running++;
            connections.remove(wire);
            connections.admit(wire);
            handler.handle(call.data(), reply -> loop.execute(() -> reply(reply)));
        }

        private void reply(byte[] reply) {
            running--;
            if (wire.isOpen()) {
                send(reply, () -> answering = false);
            }
        }

        @Override
        public void closed() {
            connections.remove(wire);
        }
    }
}
