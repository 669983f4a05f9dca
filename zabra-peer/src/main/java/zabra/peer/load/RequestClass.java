package zabra.peer.load;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;
import zabra.protocol.Effect;
import zabra.protocol.JuteReader;
import zabra.protocol.Layout;
import zabra.protocol.MarshallingException;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.RequestHeader;
import zabra.protocol.Slice;
import zabra.tree.prepare.CreateMode;

/**
 * What accounting and limits need to know of a request: its operation, size and paths. A multi has
 * one part for each of its operations. A lane reuses one instance, which is valid while its reader
 * has the frame.
 */
public final class RequestClass {
    private static final int KEPT_PARTS = 256;

    /** Each part has the offset and the length of its path, and the code of its operation. */
    private static final int FIELDS = 3;

    private final JuteReader frame;
    private int[] fields = new int[FIELDS];
    private OpCode op;
    private int bytes;
    private int parts;
    private boolean keeper;
    private boolean complete;

    public RequestClass(JuteReader frame) {
        this.frame = frame;
    }

    /** For rare questions away from the lane. */
    public static RequestClass of(OpCode op, Slice body) {
        RequestClass request = new RequestClass(new JuteReader(body));
        request.read(op);
        return request;
    }

    /** Classifies the request at whose record the reader stands, and leaves the reader there. */
    public void read(OpCode operation) {
        if (op != operation) {
            // Storing a reference costs more than comparing it.
            op = operation;
        }
        keeper = op.isOfKeeper();
        bytes = Integer.BYTES + RequestHeader.LENGTH + frame.remaining();
        parts = 0;
        complete = !op.layout().beginsWithPath();
        if (op.layout() == Layout.PARTS) {
            readMulti();
        } else if (!complete && frame.remaining() >= Integer.BYTES) {
            int length = frame.peekInt();
            if (length <= frame.remaining() - Integer.BYTES) {
                add(frame.position() + Integer.BYTES, length, op);
                complete = true;
            }
        }
    }

    private void readMulti() {
        int start = frame.position();
        int length = frame.remaining();
        try {
            for (MultiHeader next = MultiHeader.read(frame);
                    !next.done();
                    next = MultiHeader.read(frame)) {
                readPart(OpCode.of(next.type()));
            }
        } catch (MarshallingException e) {
            // The server refuses the request, after it has worked on the earlier parts.
            complete = false;
        }
        frame.wrap(frame.array(), start, length);
    }

    private void readPart(OpCode part) {
        int length = frame.readLength();
        add(frame.position(), length, part);
        frame.skip(Math.max(0, length));
        if (part == null || part.part() == OpCode.Part.NEVER) {
            throw new MarshallingException("multi with " + part);
        }
        part.layout().skipRest(frame);
        keeper |= part.isOfKeeper();
    }

    private void add(int offset, int length, OpCode part) {
        int at = FIELDS * parts++;
        if (at == fields.length) {
            fields = Arrays.copyOf(fields, 2 * at);
        }
        fields[at] = offset;
        fields[at + 1] = Math.max(0, length);
        fields[at + 2] = (part == null ? OpCode.ERROR : part).code();
    }

    /** Releases the memory that a long multi has taken. */
    public void shrink() {
        if (fields.length > FIELDS * KEPT_PARTS) {
            fields = new int[FIELDS];
        }
    }

    public OpCode op() {
        return op;
    }

    /** Its length on the wire. */
    public int bytes() {
        return bytes;
    }

    /** The number of its paths. */
    public int parts() {
        return parts;
    }

    /** The number of requests that it counts as. */
    public int requests() {
        return Math.max(1, parts);
    }

    /** False if the request is malformed, so that some of its paths may be unknown. */
    public boolean isComplete() {
        return complete;
    }

    public OpCode op(int part) {
        return OpCode.of(fields[FIELDS * part + 2]);
    }

    /** The array that has the paths. */
    public byte[] array() {
        return frame.array();
    }

    public int pathFrom(int part) {
        return fields[FIELDS * part];
    }

    public int pathEnd(int part) {
        return pathFrom(part) + fields[FIELDS * part + 1];
    }

    /** A new reader of the request's record. */
    public JuteReader record() {
        return new JuteReader().wrap(frame.array(), frame.position(), frame.remaining());
    }

    /** A new reader of what follows the path of a part. */
    public JuteReader behindPath(int part) {
        int from = pathEnd(part);
        return new JuteReader()
                .wrap(frame.array(), from, frame.position() + frame.remaining() - from);
    }

    /** The path of a part, cut after that many bytes. */
    public String path(int part, int bytesMax) {
        return new String(
                frame.array(),
                fields[FIELDS * part],
                Math.min(fields[FIELDS * part + 1], bytesMax),
                StandardCharsets.UTF_8);
    }

    /** Whether it is, or contains, a request of ClickHouse Keeper. */
    public boolean isOfKeeper() {
        return keeper;
    }

    /** A subtree in the form that the methods here take. */
    public static byte[] subtree(String path) {
        return (path.equals(Paths.ROOT) ? "" : path).getBytes(StandardCharsets.UTF_8);
    }

    /** The number of parts in a {@link #subtree}. */
    public int partsIn(byte[] subtree) {
        if (parts == 1) {
            return isIn(0, subtree) ? 1 : 0;
        }
        int count = 0;
        for (int part = 0; part < parts; part++) {
            count += isIn(part, subtree) ? 1 : 0;
        }
        return count;
    }

    /** The index of the first part in a {@link #subtree}; 0 if there is none. */
    public int firstPartIn(byte[] subtree) {
        return IntStream.range(0, parts).filter(part -> isIn(part, subtree)).findFirst().orElse(0);
    }

    /** The index of the first part that creates an ephemeral; 0 if there is none. */
    public int firstEphemeral() {
        return IntStream.range(0, parts)
                .filter(part -> mayBeEphemeral(op(part)) && isEphemeral(part))
                .findFirst()
                .orElse(0);
    }

    /** Whether it is a getEphemerals whose prefix can match a path in a subtree. */
    public boolean listsEphemeralsIn(byte[] subtree) {
        if (op.layout() != Layout.PREFIX) {
            return false;
        }
        String prefix;
        try {
            prefix = record().readString();
        } catch (MarshallingException e) {
            return false;
        }
        String top = new String(subtree, StandardCharsets.UTF_8);
        return prefix == null
                || prefix.isBlank()
                || top.startsWith(prefix)
                || prefix.startsWith(top + "/");
    }

    /** Its length without the parts outside a subtree. */
    public int bytesIn(byte[] subtree) {
        int inside = bytes;
        for (int part = 0; part < parts; part++) {
            int end =
                    part + 1 < parts
                            ? fields[FIELDS * (part + 1)]
                            : frame.position() + frame.remaining();
            inside -= isIn(part, subtree) ? 0 : end - fields[FIELDS * part];
        }
        return inside;
    }

    /** The number of ephemerals that it would create in a subtree. */
    public int ephemeralsIn(byte[] subtree) {
        int count = 0;
        for (int part = 0; part < parts; part++) {
            if (mayBeEphemeral(op(part)) && isIn(part, subtree) && isEphemeral(part)) {
                count++;
            }
        }
        return count;
    }

    private static boolean mayBeEphemeral(OpCode part) {
        return part.effect() == Effect.Write.CREATES && part != OpCode.CREATE_CONTAINER;
    }

    private boolean isEphemeral(int part) {
        try {
            return CreateMode.isEphemeral(Layout.readCreateFlags(behindPath(part)));
        } catch (MarshallingException e) {
            return false;
        }
    }

    private boolean isIn(int part, byte[] subtree) {
        byte[] text = frame.array();
        int from = fields[FIELDS * part];
        int length = fields[FIELDS * part + 1];
        int end = from + subtree.length;
        return (length == subtree.length || (length > subtree.length && text[end] == '/'))
                && (end == from || text[end - 1] == subtree[subtree.length - 1])
                && Arrays.equals(text, from, end, subtree, 0, subtree.length);
    }
}
