package zabra.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.Status;
import zabra.protocol.CertificateHosts;

/**
 * TLS 1.3 over another channel. The first write begins the handshake, reads go on with it, and what
 * was written meanwhile follows it. The handshake's arithmetic is done in place, because a
 * generator has nothing better to do.
 */
final class TlsChannel implements StreamChannel {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SSLEngine engine;
    private final StreamChannel carrier;
    private final Room room;
    private final boolean checksName;
    private boolean secured;

    /** The start of a record whose end has not arrived; ready to be read from. */
    private ByteBuffer partial = NOTHING;

    /** What was written before the handshake's end; ready to be read from. */
    private ByteBuffer early = NOTHING;

    /** Where encrypted bytes are for a moment; all channels of a thread share it. */
    record Room(ByteBuffer heard, ByteBuffer said) {
        private static final int LENGTH = 128 << 10;

        static Room make() {
            // On the heap, where the JDK's ciphers need no copy.
            return new Room(ByteBuffer.allocate(LENGTH), ByteBuffer.allocate(LENGTH));
        }
    }

    /**
     * @param engine that has done nothing yet
     * @param checksName whether this channel checks the server's name in place of the engine
     */
    TlsChannel(SSLEngine engine, StreamChannel carrier, Room room, boolean checksName) {
        this.checksName = checksName;
        this.engine = engine;
        this.carrier = carrier;
        this.room = room;
    }

    @Override
    public int read(ByteBuffer in) throws IOException {
        if (in.remaining() < LEAST_ROOM) {
            throw new IllegalArgumentException("room for only " + in.remaining() + " bytes");
        }
        // Decrypted it is shorter: all of it fits, and nothing stays here without the selector's
        // knowledge.
        ByteBuffer heard = room.heard().clear();
        heard.limit(Math.min(heard.capacity(), in.remaining())).put(partial);
        int count = carrier.read(heard);
        heard.flip();
        int before = in.position();
        boolean open = count >= 0 && decrypt(heard, in);
        partial =
                heard.hasRemaining()
                        ? ByteBuffer.allocate(heard.remaining()).put(heard).flip()
                        : NOTHING;
        int text = in.position() - before;
        return text > 0 || open ? text : -1;
    }

    /** Takes all whole records; whether more may come. */
    private boolean decrypt(ByteBuffer heard, ByteBuffer in) throws IOException {
        while (heard.hasRemaining()) {
            Status status = engine.unwrap(heard, in).getStatus();
            if (status == Status.BUFFER_UNDERFLOW || status == Status.BUFFER_OVERFLOW) {
                // Either way the end of a record is missing: the JDK looks for its room first.
                return true;
            }
            if (status == Status.CLOSED) {
                return false;
            }
            shakeHands();
        }
        return !engine.isInboundDone();
    }

    /** Does and says what the handshake needs, until it needs to hear something. */
    private void shakeHands() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> encrypt(NOTHING);
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    return;
                }
                case NOT_HANDSHAKING, FINISHED -> {
                    if (!secured) {
                        if (checksName) {
                            CertificateHosts.verify(engine.getSession());
                        }
                        secured = true;
                        encrypt(early);
                        early = NOTHING;
                    }
                    return;
                }
            }
        }
    }

    /** Sends text, and before it what the engine itself has to say. */
    private void encrypt(ByteBuffer text) throws IOException {
        ByteBuffer said = room.said().clear();
        do {
            SSLEngineResult result = engine.wrap(text, said);
            if (result.getStatus() == Status.CLOSED) {
                // What ends it is in there.
                carrier.write(said.flip());
                if (text.hasRemaining()) {
                    throw new ClosedChannelException();
                }
                return;
            }
            if (result.getStatus() == Status.BUFFER_OVERFLOW) {
                carrier.write(said.flip());
                said.clear();
            }
        } while (text.hasRemaining());
        carrier.write(said.flip());
    }

    @Override
    public void write(ByteBuffer out) throws IOException {
        if (secured) {
            encrypt(out);
            return;
        }
        if (!early.hasRemaining()) {
            engine.beginHandshake();
        }
        early = ByteBuffer.allocate(early.remaining() + out.remaining()).put(early).put(out).flip();
        shakeHands();
    }

    @Override
    public boolean isClogged() {
        return !secured || carrier.isClogged();
    }

    @Override
    public void onWritable() throws IOException {
        carrier.onWritable();
    }

    /** Tells the other side, also why, where its certificate was not believed. */
    @Override
    public void close() throws IOException {
        engine.closeOutbound();
        try {
            encrypt(NOTHING);
        } catch (IOException e) {
            // It has gone already, and needs no farewell.
        }
        carrier.close();
    }
}
