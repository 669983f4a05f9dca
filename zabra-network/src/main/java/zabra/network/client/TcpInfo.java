package zabra.network.client;

import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import zabra.peer.port.Delivery;

/** Reads the fields of Linux's {@code tcp_info} that Netty leaves out. */
final class TcpInfo {
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_INFO = 11;

    // The positions of the fields.
    private static final int PACKET_BYTES = 16;
    private static final int UNACKED_PACKETS = 24;
    private static final int ACKED_BYTES = 120;
    private static final int UNSENT_BYTES = 144;
    private static final int SHORTEST_ROUND_TRIP_MICROS = 148;

    /** The client's receive window. Linux before 5.4 leaves this field 0. */
    private static final int WINDOW_BYTES = 228;

    private TcpInfo() {}

    /** Empty if the system does not count the confirmed bytes, as in some sandboxes. */
    static Optional<Delivery> deliveryOf(EpollSocketChannel channel) {
        ByteBuffer info = ByteBuffer.allocate(WINDOW_BYTES + Integer.BYTES);
        try {
            ((Socket) channel.fd()).getRawOpt(IPPROTO_TCP, TCP_INFO, info);
        } catch (IOException e) {
            return Optional.empty();
        }
        info.clear().order(ByteOrder.nativeOrder());
        long confirmed = info.getLong(ACKED_BYTES);
        return confirmed == 0
                ? Optional.empty()
                : Optional.of(
                        new Delivery(
                                confirmed,
                                state(info),
                                Math.max(0, info.getInt(SHORTEST_ROUND_TRIP_MICROS) / 1_000)));
    }

    private static Delivery.State state(ByteBuffer info) {
        if (info.getInt(UNACKED_PACKETS) > 0) {
            return Delivery.State.UNDER_WAY;
        }
        if (info.getInt(UNSENT_BYTES) == 0) {
            return Delivery.State.DONE;
        }
        // Bytes also stay unsent while this machine's own queue is full.
        return info.getInt(WINDOW_BYTES) < info.getInt(PACKET_BYTES)
                ? Delivery.State.REFUSED
                : Delivery.State.UNDER_WAY;
    }
}
