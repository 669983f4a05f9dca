package zabra.tools.history;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.storage.FailureText;
import zabra.tools.text.TreeOrder;

/**
 * Sorts more items than the heap holds, by their paths, through a temporary file. Items of one path
 * keep their order. One thread.
 */
public final class SortedRuns<T> implements Closeable {
    private static final int BLOCK_BYTES = 32 << 10;

    /** Returns items in tree order, and then null. */
    public interface Run<T> {
        T next() throws IOException;
    }

    private record Block(long position, int length) {}

    private record Head<T>(T item, int order, Run<T> rest) {}

    private final Path directory;
    private final Comparator<T> order;
    private final BiConsumer<T, JuteWriter> writer;
    private final Function<JuteReader, T> reader;
    private final List<List<Block>> runs = new ArrayList<>();
    private FileChannel file;

    public SortedRuns(
            Path directory,
            Function<T, String> path,
            BiConsumer<T, JuteWriter> writer,
            Function<JuteReader, T> reader) {
        this.directory = directory;
        order = Comparator.comparing(path, TreeOrder::compare);
        this.writer = writer;
        this.reader = reader;
    }

    /** Moves items to the file. Fails with an {@link UncheckedIOException} if it cannot. */
    public void spill(Collection<T> items) {
        try {
            write(sort(items));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    new IOException(
                            "the tree does not fit into the heap, and a temporary file in "
                                    + directory
                                    + " cannot be written ("
                                    + FailureText.of(e)
                                    + "). Give Java more with -Xmx, or another directory with"
                                    + " -Djava.io.tmpdir",
                            e));
        }
        items.clear();
    }

    private Iterator<T> sort(Collection<T> items) {
        return items.stream().sorted(order).toList().iterator();
    }

    private void write(Iterator<T> items) throws IOException {
        if (file == null) {
            // On Unix the name is removed at once, so a killed command leaves nothing behind.
            file =
                    FileChannel.open(
                            Files.createTempFile(directory, "zabra-tree", null),
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE);
        }
        file.position(file.size());
        List<Block> blocks = new ArrayList<>();
        while (items.hasNext()) {
            JuteWriter out = new JuteWriter();
            while (items.hasNext() && out.position() < BLOCK_BYTES) {
                writer.accept(items.next(), out);
            }
            blocks.add(new Block(file.position(), out.position()));
            Channels.newOutputStream(file).write(out.toByteArray());
        }
        runs.add(blocks);
    }

    private Run<T> read(Iterator<Block> blocks) {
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
            return reader.apply(in);
        };
    }

    /** Merges the file with the newest items. Nothing may be spilled while it is read. */
    public Run<T> merge(Collection<T> recent) throws IOException {
        PriorityQueue<Head<T>> heads =
                new PriorityQueue<>(
                        Comparator.comparing((Head<T> head) -> head.item(), order)
                                .thenComparingInt(Head::order));
        for (int i = 0; i < runs.size(); i++) {
            advance(heads, i, read(runs.get(i).iterator()));
        }
        Iterator<T> newest = sort(recent);
        advance(heads, runs.size(), () -> newest.hasNext() ? newest.next() : null);
        return () -> {
            Head<T> head = heads.poll();
            if (head == null) {
                return null;
            }
            advance(heads, head.order(), head.rest());
            return head.item();
        };
    }

    private void advance(PriorityQueue<Head<T>> heads, int position, Run<T> run)
            throws IOException {
        T item = run.next();
        if (item != null) {
            heads.add(new Head<>(item, position, run));
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
