package zabra.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both ends of TLS, over a wire that delivers as it likes. */
class TlsChannelTest {
    private static final int LENGTH = 400_000;

    private static TestIdentity identity;

    private final TlsChannel.Room room = TlsChannel.Room.make();

    @BeforeAll
    static void certify() throws Exception {
        identity = TestIdentity.make();
    }

    /** One end of the wire. */
    private static final class Wire implements StreamChannel {
        private final Random random;
        private final ByteBuffer coming = ByteBuffer.allocate(2 * LENGTH);
        private Wire other;
        private boolean ended;

        Wire(Random random) {
            this.random = random;
        }

        static Wire pair(Random random) {
            Wire one = new Wire(random);
            one.other = new Wire(random);
            one.other.other = one;
            return one;
        }

        /** What a selector would say. */
        boolean isReadable() {
            return coming.position() > 0 || ended;
        }

        @Override
        public int read(ByteBuffer in) {
            if (coming.position() == 0) {
                return ended ? -1 : 0;
            }
            coming.flip();
            int portion = 1 + random.nextInt(1 << random.nextInt(18));
            int count = Math.min(portion, Math.min(coming.remaining(), in.remaining()));
            in.put(in.position(), coming, 0, count).position(in.position() + count);
            coming.position(count).compact();
            return count;
        }

        @Override
        public void write(ByteBuffer out) {
            other.coming.put(out);
        }

        @Override
        public boolean isClogged() {
            return false;
        }

        @Override
        public void onWritable() {
            throw new IllegalStateException("nobody waits for it");
        }

        @Override
        public void close() {
            other.ended = true;
        }
    }

    /** Somebody with something to say, who hears what the other one says. */
    private final class End {
        private final Random random;
        private final Wire wire;
        private final TlsChannel channel;
        private final ByteBuffer text;
        private final ByteBuffer got = ByteBuffer.allocate(LENGTH);

        End(Random random, Wire wire, SSLEngine engine) {
            this.random = random;
            this.wire = wire;
            this.channel = new TlsChannel(engine, wire, room, false);
            byte[] bytes = new byte[LENGTH];
            random.nextBytes(bytes);
            this.text = ByteBuffer.wrap(bytes);
        }

        void speak() throws Exception {
            int length = 1 + random.nextInt(1 << random.nextInt(17));
            ByteBuffer some = text.slice(text.position(), Math.min(length, text.remaining()));
            text.position(text.position() + some.remaining());
            channel.write(some);
            assertThat(some.hasRemaining()).isFalse();
        }

        int listen() throws Exception {
            ByteBuffer in = ByteBuffer.allocate(StreamChannel.LEAST_ROOM + random.nextInt(100_000));
            int count = channel.read(in);
            got.put(in.flip());
            return count;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void whatIsWrittenArrivesInWhateverPortions(long seed) throws Exception {
        Random random = new Random(seed);
        Wire wire = Wire.pair(random);
        End client = new End(random, wire, identity.engine(true));
        End server = new End(random, wire.other, identity.engine(false));
        client.speak();
        // Who reads only when the wire has something must miss nothing.
        while (client.text.hasRemaining()
                || server.text.hasRemaining()
                || client.wire.isReadable()
                || server.wire.isReadable()) {
            End next = random.nextBoolean() ? client : server;
            if (next.text.hasRemaining() && random.nextInt(4) == 0) {
                next.speak();
            } else if (next.wire.isReadable()) {
                assertThat(next.listen()).isNotNegative();
            }
        }
        assertThat(Arrays.equals(client.got.array(), server.text.array())).isTrue();
        assertThat(Arrays.equals(server.got.array(), client.text.array())).isTrue();
    }

    @Test
    void theLastWordsComeBeforeTheEnd() throws Exception {
        Random random = new Random(1);
        Wire wire = Wire.pair(random);
        End client = new End(random, wire, identity.engine(true));
        End server = new End(random, wire.other, identity.engine(false));
        client.speak();
        while (client.wire.isReadable() || server.wire.isReadable()) {
            client.listen();
            server.listen();
        }
        int before = server.got.position();
        client.speak();
        client.channel.close();
        int count = 0;
        while (count >= 0) {
            count = server.listen();
        }
        assertThat(server.got.position()).isEqualTo(client.text.position()).isGreaterThan(before);
    }
}
