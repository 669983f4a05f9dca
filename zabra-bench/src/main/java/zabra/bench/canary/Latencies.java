package zabra.bench.canary;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/** Turns a histogram of nanoseconds into text for the {@link History}, and back. */
final class Latencies {
    private Latencies() {}

    /** HdrHistogram's compressed form, in Base64. */
    static String encode(Histogram nanos) {
        ByteBuffer bytes = ByteBuffer.allocate(nanos.getNeededByteBufferCapacity());
        int length = nanos.encodeIntoCompressedByteBuffer(bytes);
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), length));
    }

    /**
     * An empty text is an empty histogram.
     *
     * @throws IllegalArgumentException if the text is damaged
     */
    static Histogram decode(String text) {
        Histogram nanos = new Histogram(2);
        try {
            if (!text.isEmpty()) {
                ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
                nanos.add(Histogram.decodeFromCompressedByteBuffer(bytes, 0));
            }
            return nanos;
        } catch (DataFormatException | RuntimeException e) {
            throw new IllegalArgumentException("the latencies are damaged", e);
        }
    }
}
