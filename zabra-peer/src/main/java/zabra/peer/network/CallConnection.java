package zabra.peer.network;

import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.CallPacket;
import zabra.protocol.quorum.CallPacketDecoder;

/** Either end of a connection for {@link MemberCalls}. It carries one call at a time. Loop only. */
abstract class CallConnection implements Receiver {
    final Wire wire;
    private final CallPacketDecoder decoder;

    CallConnection(Wire wire, int inputBytesMax) {
        this.wire = wire;
        this.decoder = new CallPacketDecoder(inputBytesMax);
    }

    abstract void received(CallPacket packet);

    final void send(byte[] data, Runnable sent) {
        JuteWriter out = new JuteWriter();
        new CallPacket(data).write(out);
        wire.send(out.array(), out.position(), sent);
    }

    @Override
    public final void bytes(byte[] bytes, int length) {
        try {
            int offset = 0;
            while (offset < length && wire.isOpen()) {
                offset += decoder.feed(bytes, offset, length - offset);
                CallPacket packet = decoder.take();
                if (packet != null) {
                    received(packet);
                }
            }
        } catch (MarshallingException e) {
            wire.close();
        }
    }
}
