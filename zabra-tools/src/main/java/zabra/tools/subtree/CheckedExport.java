package zabra.tools.subtree;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import zabra.admin.export.Node;
import zabra.admin.export.NodeJson;
import zabra.json.JsonReader;
import zabra.protocol.Paths;
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedRuns;
import zabra.tools.text.TreeOrder;

/**
 * An export whose lines and checksum are right. It gives the znodes in tree order, and sorts them
 * if a person has added, renamed or moved lines.
 *
 * @param name stands for the file in messages
 * @param isOfClient whether the export was read from a running ensemble
 */
record CheckedExport(
        Path file,
        String name,
        Scratch room,
        String root,
        boolean isInOrder,
        boolean isInstant,
        boolean isOfClient) {
    /** The heap for a line, beside its characters. */
    private static final int LINE_BYTES = 128;

    /** Takes the znodes. */
    interface Reader {
        void read(Nodes nodes) throws IOException, InterruptedException;
    }

    private record Line(int number, String path, String json) {}

    /** Reads the whole file. */
    static CheckedExport of(Path file, String name, Scratch room) throws IOException {
        try (ExportReader reader = new ExportReader(file, name)) {
            boolean inOrder = true;
            String previous = null;
            for (Node node = reader.next(); node != null; node = reader.next()) {
                inOrder &= follows(node.path(), previous, reader.root());
                previous = node.path();
            }
            return new CheckedExport(
                    file,
                    name,
                    room,
                    reader.root(),
                    inOrder,
                    reader.isInstant(),
                    reader.header().containsKey("servers"));
        }
    }

    /** {@code previous} is null before the first znode. */
    private static boolean follows(String path, String previous, String root) {
        return previous == null
                ? path.equals(root)
                : TreeOrder.compare(previous, path) < 0 && Paths.isIn(previous, Paths.parent(path));
    }

    /**
     * The stream of znodes fails at a path that occurs twice, or whose parent is missing or
     * ephemeral.
     */
    void read(Reader taker) throws IOException, InterruptedException {
        try (ExportReader reader = new ExportReader(file, name);
                SortedRuns<Line> runs =
                        new SortedRuns<>(
                                room.directory(),
                                Line::path,
                                (line, out) ->
                                        out.writeInt(line.number())
                                                .writeString(line.path())
                                                .writeString(line.json()),
                                in -> new Line(in.readInt(), in.readString(), in.readString()))) {
            taker.read(new WithParents(isInOrder ? reader : new Sorted(sort(reader, runs))));
        }
    }

    /** Fails at a child of an ephemeral. In tree order, the first child follows its parent. */
    private final class WithParents implements Nodes {
        private final Nodes nodes;
        private Node previous;

        WithParents(Nodes nodes) {
            this.nodes = nodes;
        }

        @Override
        public Node next() throws IOException, InterruptedException {
            Node node = nodes.next();
            if (node != null
                    && previous != null
                    && previous.isEphemeral()
                    && Paths.isIn(node.path(), previous.path())) {
                throw new IOException(
                        "%s: %s is ephemeral, so it cannot have the child %s"
                                .formatted(name, previous.path(), node.path()));
            }
            previous = node;
            return node;
        }
    }

    private SortedRuns.Run<Line> sort(ExportReader reader, SortedRuns<Line> runs)
            throws IOException {
        List<Line> lines = new ArrayList<>();
        long bytes = 0;
        for (Node node = reader.next(); node != null; node = reader.next()) {
            Line line = new Line(reader.line(), node.path(), NodeJson.write(node).toString());
            lines.add(line);
            bytes += LINE_BYTES + 2L * (line.path().length() + line.json().length());
            if (bytes > room.heapBytes()) {
                runs.spill(lines);
                bytes = 0;
            }
        }
        return runs.merge(lines);
    }

    private final class Sorted implements Nodes {
        private final SortedRuns.Run<Line> lines;
        private Line previous;

        Sorted(SortedRuns.Run<Line> lines) {
            this.lines = lines;
        }

        @Override
        public Node next() throws IOException {
            Line line = lines.next();
            if (line == null) {
                return null;
            }
            String before = previous == null ? null : previous.path();
            if (!follows(line.path(), before, root)) {
                String problem =
                        line.path().equals(before)
                                ? "is also in line " + previous.number()
                                : "needs a line for its parent " + Paths.parent(line.path());
                throw new IOException(
                        "%s: line %d: %s %s".formatted(name, line.number(), line.path(), problem));
            }
            previous = line;
            return NodeJson.read((Map<?, ?>) JsonReader.read(line.json()));
        }
    }
}
