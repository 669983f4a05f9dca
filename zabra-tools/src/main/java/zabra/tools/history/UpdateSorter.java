package zabra.tools.history;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.tools.text.TreeOrder;

/**
 * Adds up the updates of each path, and sorts the paths. What exceeds a limit of heap goes to a
 * temporary file, in sorted runs. One thread.
 */
final class UpdateSorter implements Closeable {
    private static final int BLOCK_BYTES = 32 << 10;

    /** Returns updates in tree order, and then null. */
    interface Run {
        ZnodeUpdate next() throws IOException;
    }

    private record Block(long position, int length) {}

    private record Head(ZnodeUpdate update, int order, Run rest) {}

    private final Scratch scratch;
    private final Map<String, ZnodeUpdate> recent = new LinkedHashMap<>();
    private final List<List<Block>> runs = new ArrayList<>();
    private long heapBytes;
    private FileChannel file;

    UpdateSorter(Scratch scratch) {
        this.scratch = scratch;
    }

    /** Fails with an {@link UncheckedIOException} if the temporary file cannot be written. */
    void add(ZnodeUpdate update) {
        ZnodeUpdate earlier = recent.get(update.path);
        heapBytes -= earlier == null ? 0 : earlier.heapBytes();
        ZnodeUpdate sum = earlier == null ? update : earlier.then(update);
        recent.put(sum.path, sum);
        heapBytes += sum.heapBytes();
        if (heapBytes > scratch.heapBytes()) {
            try {
                spill();
            } catch (IOException e) {
                throw new UncheckedIOException(
                        new IOException(
                                "the tree does not fit into the heap, and a temporary file in "
                                        + scratch.directory()
                                        + " cannot be written ("
                                        + e.getMessage()
                                        + "). Give Java more with -Xmx, or another directory with"
                                        + " -Djava.io.tmpdir",
                                e));
            }
        }
    }

    private Iterator<ZnodeUpdate> sortedRecent() {
        return recent.values().stream()
                .sorted((one, other) -> TreeOrder.compare(one.path, other.path))
                .toList()
                .iterator();
    }

    private void spill() throws IOException {
        if (file == null) {
            // On Unix the name is removed at once, so a killed command leaves nothing behind.
            file =
                    FileChannel.open(
                            Files.createTempFile(scratch.directory(), "zabra-tree", null),
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE);
        }
        List<Block> blocks = new ArrayList<>();
        for (Iterator<ZnodeUpdate> updates = sortedRecent(); updates.hasNext(); ) {
            JuteWriter out = new JuteWriter();
            while (updates.hasNext() && out.position() < BLOCK_BYTES) {
                updates.next().write(out);
            }
            blocks.add(new Block(file.position(), out.position()));
            Channels.newOutputStream(file).write(out.toByteArray());
        }
        runs.add(blocks);
        recent.clear();
        heapBytes = 0;
    }

    private Run read(Iterator<Block> blocks) {
        JuteReader in = new JuteReader(new byte[0]);
        return () -> {
            if (in.remaining() == 0) {
                if (!blocks.hasNext()) {
                    return null;
                }
                Block block = blocks.next();
                byte[] bytes = new byte[block.length()];
                new DataInputStream(Channels.newInputStream(file.position(block.position())))
                        .readFully(bytes);
                in.wrap(bytes, 0, bytes.length);
            }
            return ZnodeUpdate.read(in);
        };
    }

    /** The sum of each path. It may be called many times, but no update may be added afterwards. */
    Run sorted() throws IOException {
        PriorityQueue<Head> heads =
                new PriorityQueue<>(
                        Comparator.comparing((Head head) -> head.update().path, TreeOrder::compare)
                                .thenComparingInt(Head::order));
        for (int i = 0; i < runs.size(); i++) {
            advance(heads, i, read(runs.get(i).iterator()));
        }
        Iterator<ZnodeUpdate> newest = sortedRecent();
        advance(heads, runs.size(), () -> newest.hasNext() ? newest.next() : null);
        return () -> {
            ZnodeUpdate sum = null;
            while (!heads.isEmpty()
                    && (sum == null || sum.path.equals(heads.peek().update().path))) {
                Head head = heads.poll();
                sum = sum == null ? head.update() : sum.then(head.update());
                advance(heads, head.order(), head.rest());
            }
            return sum;
        };
    }

    private static void advance(PriorityQueue<Head> heads, int order, Run run) throws IOException {
        ZnodeUpdate update = run.next();
        if (update != null) {
            heads.add(new Head(update, order, run));
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
