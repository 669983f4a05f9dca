package zabra.bench.load;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import zabra.protocol.ReplyHeader;

/**
 * Makes the requests of one phase for one load thread. The phase decides how many are sent.
 *
 * @param longestRequest the length of the longest frame
 * @param readReply the length of a correct reply to a read, without the prefix; or {@link #VARIES}
 * @param writeReply the same for a write
 */
record RequestSource(Encoder encoder, int longestRequest, int readReply, int writeReply) {
    // The report shows these kinds of request separately.
    static final int READ = 0;
    static final int WRITE = 1;
    static final int KINDS = 2;

    static final int VARIES = -1;

    /** The length of the reply to exists and setData: a header and a stat. */
    static final int STAT_REPLY = ReplyHeader.LENGTH + 68;

    interface Encoder {
        /** Appends the next request of {@code connection} to {@code out}, and returns its kind. */
        int next(LoadConnection connection, ByteBuffer out, int xid);
    }

    RequestSource(Encoder encoder, int longestRequest) {
        this(encoder, longestRequest, VARIES, VARIES);
    }

    int replyLength(int kind) {
        return kind == READ ? readReply : writeReply;
    }

    /** Sends one template with the numbers 0, 1, 2 …, which all connections share. */
    static RequestSource numbered(RequestTemplate template, int kind) {
        Encoder encoder =
                (connection, out, xid) -> {
                    template.put(out, xid, connection.globalSequence());
                    return kind;
                };
        return new RequestSource(encoder, template.length());
    }

    /**
     * Each connection sends its own writes in turn, and then again with the next number.
     *
     * @param connections how many there are over all threads
     * @param numbers after so many numbers a connection starts again at 0
     */
    static RequestSource perConnection(
            int connections, long numbers, IntFunction<List<RequestTemplate>> templatesOf) {
        RequestTemplate[][] templates = new RequestTemplate[connections][];
        Encoder encoder =
                (connection, out, xid) -> {
                    int index = connection.index();
                    if (templates[index] == null) {
                        templates[index] = templatesOf.apply(index).toArray(RequestTemplate[]::new);
                    }
                    RequestTemplate[] own = templates[index];
                    long turn = connection.sequence();
                    own[(int) (turn % own.length)].put(out, xid, (turn / own.length) % numbers);
                    return WRITE;
                };
        int longest =
                templatesOf.apply(0).stream().mapToInt(RequestTemplate::length).max().orElse(0);
        return new RequestSource(encoder, longest);
    }

    /** Reads and writes random znodes. */
    static RequestSource random(
            RequestTemplate read,
            int readReply,
            RequestTemplate write,
            int readPercent,
            int znodes,
            long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Encoder encoder =
                (_, out, xid) -> {
                    long bits = random.nextLong();
                    boolean reads = (((bits & 0xffff) * 100) >>> 16) < readPercent;
                    (reads ? read : write).put(out, xid, ((bits >>> 32) * znodes) >>> 32);
                    return reads ? READ : WRITE;
                };
        int longest = Math.max(read.length(), write.length());
        return new RequestSource(encoder, longest, readReply, STAT_REPLY);
    }
}
