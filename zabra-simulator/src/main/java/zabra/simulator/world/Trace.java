package zabra.simulator.world;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What happened, line by line, and a hash of all of it: two runs of one seed have the same. It
 * keeps the last lines for the report of a failure. A line is formatted only if it is read.
 */
public final class Trace {
    private static final int TAIL = 400;
    private static final long PRIME = 0x0000_0100_0000_01b3L;

    private record Line(long micros, String who, Supplier<String> what) {
        String text() {
            String digits = Long.toString(1_000_000 + micros % 1_000_000).substring(1);
            return micros / 1_000_000 + "." + digits + " " + who + " " + what.get();
        }
    }

    private final VirtualTime time;
    private final Consumer<String> sink;
    private final ArrayDeque<Line> tail = new ArrayDeque<>(TAIL);
    private BiConsumer<String, String> reader = (_, _) -> {};
    private long hash = 0xcbf2_9ce4_8422_2325L;

    /**
     * @param sink gets every line; null for none
     */
    public Trace(VirtualTime time, Consumer<String> sink) {
        this.time = time;
        this.sink = sink;
    }

    public void line(String who, String what) {
        line(who, what.hashCode(), () -> what);
        reader.accept(who, what);
    }

    /** The reader gets who and what of each later line, except for the frequent kinds. */
    public void follow(BiConsumer<String, String> next) {
        reader = next;
    }

    /**
     * Adds a line of a frequent kind.
     *
     * @param fingerprint stands for the text in the hash
     * @param what must give the same text later
     */
    public void line(String who, long fingerprint, Supplier<String> what) {
        Line line = new Line(time.nowMicros(), who, what);
        mix(line.micros);
        mix(who.hashCode());
        mix(fingerprint);
        if (tail.size() == TAIL) {
            tail.removeFirst();
        }
        tail.addLast(line);
        if (sink != null) {
            sink.accept(line.text());
        }
    }

    private void mix(long value) {
        hash = Long.rotateLeft((hash ^ value) * PRIME, 23);
    }

    public long hash() {
        return hash;
    }

    /** The last lines, oldest first. */
    public List<String> tail() {
        return tail.stream().map(Line::text).toList();
    }
}
