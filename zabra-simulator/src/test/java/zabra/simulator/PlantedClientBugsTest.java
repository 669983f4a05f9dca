package zabra.simulator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import zabra.bench.canary.Guarantee;
import zabra.peer.port.Transport;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.simulator.machine.Tampering;

/** The net is tested: servers whose state is right, and that tell their clients otherwise. */
class PlantedClientBugsTest {
    @Test
    void anEventThatIsNotToldIsFound() {
        found(() ->
                        frame ->
                                xid(frame) == ReplyHeader.NOTIFICATION_XID
                                        ? List.of()
                                        : List.of(frame))
                .by("a watch fires before the new state is seen")
                .byTheCanary(Guarantee.WATCH_FIRES);
    }

    @Test
    void aZxidOfThePastIsFound() {
        found(() ->
                        frame -> {
                            if (xid(frame) == RequestHeader.PING_XID) {
                                frame.putLong(8, 0);
                            }
                            return List.of(frame);
                        })
                .by("a session's time never runs back");
    }

    @Test
    void aPingReplyWithoutAPingIsFound() {
        found(() ->
                        frame ->
                                xid(frame) == RequestHeader.PING_XID
                                        ? List.of(frame, frame)
                                        : List.of(frame))
                .by("a client gets only the replies that it has asked for");
    }

    @Test
    void repliesOutOfOrderAreFound() {
        found(() ->
                        new Function<>() {
                            private ByteBuffer held;
                            private int replies;

                            @Override
                            public List<ByteBuffer> apply(ByteBuffer frame) {
                                if (xid(frame) > 0 && ++replies % 20 == 0) {
                                    held = frame;
                                    return List.of();
                                }
                                List<ByteBuffer> out =
                                        held == null ? List.of(frame) : List.of(frame, held);
                                held = null;
                                return out;
                            }
                        })
                .by("replies are in the order of requests")
                .byTheCanary(Guarantee.SESSION_ORDER);
    }

    /** A read that is answered from the state before the one that its reply names. */
    @Test
    void staleDataIsFound() {
        found(() ->
                        new Function<>() {
                            private byte[] first;

                            // Header, length, data, stat; a create has a path in place of
                            // data.
                            @Override
                            public List<ByteBuffer> apply(ByteBuffer frame) {
                                int dataAt = 24;
                                boolean getData =
                                        xid(frame) > 0
                                                && frame.limit() > dataAt
                                                && frame.getInt(20) > 0
                                                && frame.get(dataAt) != '/'
                                                && frame.limit() == dataAt + frame.getInt(20) + 68;
                                if (getData && first == null) {
                                    first = new byte[frame.getInt(20)];
                                    frame.get(dataAt, first);
                                } else if (getData && first.length == frame.getInt(20)) {
                                    frame.put(dataAt, first);
                                }
                                return List.of(frame);
                            }
                        })
                .by("a read shows the state of its zxid")
                .byTheCanary(Guarantee.SAME_DATA);
    }

    /** Lists of children hide the tickets of other connections, so each session gets the lock. */
    @Test
    void aLockWithTwoHoldersIsFound() {
        Pattern ticket = Pattern.compile("canary\\d+-\\d+-\\d+-\\d{10}");
        found(
                        () -> {
                            Set<String> own = new TreeSet<>();
                            return frame -> {
                                String text =
                                        StandardCharsets.ISO_8859_1
                                                .decode(frame.slice(0, frame.limit()))
                                                .toString();
                                for (MatchResult name : ticket.matcher(text).results().toList()) {
                                    if (text.charAt(name.start() - 1) == '/') {
                                        own.add(name.group());
                                    } else if (!own.contains(name.group())) {
                                        frame.put(name.start(), (byte) 'x');
                                    }
                                }
                                return List.of(frame);
                            };
                        })
                .byTheCanary(Guarantee.ONE_HOLDER);
    }

    private static int xid(ByteBuffer frame) {
        return frame.getInt(4);
    }

    private interface Forgers {
        Function<ByteBuffer, List<ByteBuffer>> next();
    }

    /**
     * @param forgers for each connection what becomes of each frame, its length in front, that the
     *     server sends
     */
    private static BugSearch found(Forgers forgers) {
        return new BugSearch(
                new Tampering() {
                    @Override
                    public Transport transport(Transport transport) {
                        return new ForgedTransport(transport, forgers.next());
                    }
                },
                3,
                10);
    }

    /** Cuts what is sent into frames. */
    private static final class ForgedTransport implements Transport {
        private final Transport real;
        private final Function<ByteBuffer, List<ByteBuffer>> forger;
        private final List<Byte> waiting = new ArrayList<>();
        private boolean welcomed;

        ForgedTransport(Transport real, Function<ByteBuffer, List<ByteBuffer>> forger) {
            this.real = real;
            this.forger = forger;
        }

        @Override
        public void send(byte[] bytes, int offset, int length) {
            for (int i = 0; i < length; i++) {
                waiting.add(bytes[offset + i]);
            }
            while (waiting.size() >= 4 && waiting.size() >= 4 + first(4).getInt(0)) {
                ByteBuffer frame = first(4 + first(4).getInt(0));
                waiting.subList(0, frame.limit()).clear();
                for (ByteBuffer out : welcomed ? forger.apply(frame) : List.of(frame)) {
                    byte[] forged = new byte[out.limit()];
                    out.get(0, forged);
                    real.send(forged, 0, forged.length);
                }
                welcomed = true;
            }
        }

        private ByteBuffer first(int count) {
            ByteBuffer bytes = ByteBuffer.allocate(count);
            waiting.subList(0, count).forEach(bytes::put);
            return bytes.flip();
        }

        @Override
        public void flush() {
            real.flush();
        }

        @Override
        public long pendingBytes() {
            return real.pendingBytes();
        }

        @Override
        public void closeAfterFlush() {
            real.closeAfterFlush();
        }

        @Override
        public void abort() {
            real.abort();
        }

        @Override
        public void setReading(boolean reading) {
            real.setReading(reading);
        }

        @Override
        public String remoteHost() {
            return real.remoteHost();
        }

        @Override
        public String remoteAddress() {
            return real.remoteAddress();
        }
    }
}
