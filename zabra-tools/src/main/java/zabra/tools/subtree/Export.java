package zabra.tools.subtree;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import zabra.admin.export.ExportWriter;
import zabra.admin.export.Node;
import zabra.admin.export.NodeJson;
import zabra.client.ZabraClient;
import zabra.json.JsonReader;
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;

/** Writes a subtree in the format that {@code docs/formats.md} describes. One use. */
public final class Export {
    /**
     * What was written.
     *
     * @param instant whether the subtree was exactly like this at one instant
     */
    public record Summary(long znodes, boolean instant) {}

    private final String root;
    private final Origin origin;
    private final Consumer<String> progress;
    private final ExportWriter writer;
    private String last = "";

    private sealed interface Origin {}

    private record Live(ZabraClient client) implements Origin {}

    private record Past(PastTree<SortedTree> tree) implements Origin {}

    private Export(String root, Origin origin, ExportWriter writer, Consumer<String> progress) {
        this.root = root;
        this.origin = origin;
        this.writer = writer;
        this.progress = progress;
    }

    public static Export ofEnsemble(
            ZabraClient client, String servers, String root, Consumer<String> progress) {
        return new Export(root, new Live(client), ExportWriter.ofEnsemble(root, servers), progress);
    }

    public static Export ofPast(PastTree<SortedTree> tree, String root, Consumer<String> progress) {
        return new Export(
                root, new Past(tree), ExportWriter.ofPast(root, tree.point().json()), progress);
    }

    public Summary write(OutputStream out) throws IOException, InterruptedException {
        Nodes nodes = remaining().reporting("Exported", progress);
        for (Node node = nodes.next(); node != null; node = nodes.next()) {
            if (origin instanceof Live) {
                LiveNodes.checkAclVisible(node);
            }
            out.write(writer.add(node));
        }
        if (writer.znodes() == 0) {
            throw new IOException(root + " does not exist");
        }
        boolean instant = !(origin instanceof Live live) || isUnchanged(live.client());
        out.write(writer.end(instant));
        out.flush();
        return new Summary(writer.znodes(), instant);
    }

    /**
     * Writes {@code FILE.partial}, and renames it when it is complete.
     *
     * @param resume whether to continue a partial file
     */
    public Summary write(Path file, boolean resume) throws IOException, InterruptedException {
        Path partial = partial(file);
        checkNew(file);
        if (!Files.exists(partial)) {
            DurableFiles.replacePrivately(partial, _ -> {});
        } else if (!resume) {
            throw new IOException(partial + " exists. Continue it with --resume, or delete it");
        }
        ExportReader.checkReadable(partial);
        Summary summary;
        try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
            long kept = channel.size() == 0 ? 0 : reread(partial);
            channel.truncate(kept).position(kept);
            summary = write(new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16));
        } finally {
            if (Files.size(partial) == 0) {
                Files.delete(partial);
            }
        }
        if (Files.exists(file)) {
            throw new IOException(file + " exists already. The export is in " + partial);
        }
        DurableFiles.rename(partial, file);
        return summary;
    }

    /** Fails unless the file can be a new one. */
    public static void checkNew(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory. Name a new file");
        }
        if (Files.exists(file)) {
            throw new IOException(file + " exists already");
        }
        Path directory = file.toAbsolutePath().getParent();
        FileSystemDisk.checkReachable(directory);
        if (!Files.isDirectory(directory)) {
            throw new IOException(file + ": there is no directory " + directory);
        }
    }

    /** Where an export to this file is written until it is complete. */
    public static Path partial(Path file) {
        return Path.of(file + ".partial");
    }

    /** The moment of an interrupted export from files; empty if there is no such export. */
    public static Optional<Moment> interruptedAt(Path file) throws IOException {
        Path partial = partial(file);
        if (!Files.exists(partial) || Files.size(partial) == 0) {
            return Optional.empty();
        }
        try (ExportReader reader = new ExportReader(partial)) {
            return reader.header().get("moment") instanceof Map<?, ?> point
                    ? Optional.of(new Moment(Moment.Kind.ZXID, NodeJson.zxid(point, "zxid")))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw changed(partial, e);
        }
    }

    /** Takes over the complete lines of a partial file, and returns their length. */
    private long reread(Path partial) throws IOException {
        long length = 0;
        try (ExportReader reader = new ExportReader(partial)) {
            Map<?, ?> wanted = (Map<?, ?>) JsonReader.read(writer.header());
            if (!reader.header().equals(wanted)) {
                throw new IOException(
                        "%s is of %s, and not of %s. Repeat the first command, or delete the file"
                                .formatted(partial, subject(reader.header()), subject(wanted)));
            }
            // The last line may lack its line break, so it is written again.
            Node node = readable(reader);
            for (Node next = node == null ? null : readable(reader);
                    next != null;
                    next = readable(reader)) {
                length += writer.add(node).length;
                last = node.path();
                node = next;
            }
        }
        // The reader also accepts what an editor has saved, but that cannot be continued.
        if (checksum(partial, length) != writer.checksum()) {
            throw changed(partial, null);
        }
        return length;
    }

    private static String subject(Map<?, ?> header) {
        return header.get("root")
                + (header.get("moment") instanceof Map<?, ?> point
                        ? " at "
                                + point.get("zxid")
                                + (point.get("time") == null ? "" : " (" + point.get("time") + ")")
                        : " on " + header.get("servers"));
    }

    private static long checksum(Path file, long length) throws IOException {
        try (CheckedInputStream in =
                new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            byte[] buffer = new byte[1 << 16];
            for (long left = length; left > 0; left -= buffer.length) {
                in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length));
            }
            return in.getChecksum().getValue();
        }
    }

    private static IOException changed(Path partial, Exception cause) {
        return new IOException(partial + " was changed. Delete it", cause);
    }

    private static Node readable(ExportReader reader) {
        try {
            return reader.next();
        } catch (IOException cut) {
            return null;
        }
    }

    private Nodes remaining() throws IOException, InterruptedException {
        return switch (origin) {
            case Live live -> new LiveNodes(live.client(), root, last);
            case Past past -> {
                Nodes nodes = PastNodes.ofExisting(past.tree(), root);
                for (long i = 0; i < writer.znodes(); i++) {
                    nodes.next();
                }
                yield nodes;
            }
        };
    }

    private boolean isUnchanged(ZabraClient client) throws InterruptedException {
        progress.accept("Checking whether the subtree has changed");
        TreeWalk walk = TreeWalk.of(client, root, path -> !Node.isSystem(path));
        long again = 0;
        for (TreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            again = Node.Revision.of(found.stat().orElseThrow()).hash(again, found.path());
        }
        return again == writer.revisions();
    }
}
