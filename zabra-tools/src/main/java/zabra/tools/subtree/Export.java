package zabra.tools.subtree;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import zabra.client.ZabraClient;
import zabra.json.JsonObject;
import zabra.json.JsonReader;
import zabra.storage.DurableFiles;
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
    private final CRC32C checksum = new CRC32C();
    private long count;
    private long revisions;
    private String last = "";

    private sealed interface Origin {}

    private record Live(ZabraClient client, String servers) implements Origin {}

    private record Past(PastTree<SortedTree> tree) implements Origin {}

    private Export(String root, Origin origin, Consumer<String> progress) {
        this.root = root;
        this.origin = origin;
        this.progress = progress;
    }

    public static Export ofEnsemble(
            ZabraClient client, String servers, String root, Consumer<String> progress) {
        return new Export(root, new Live(client, servers), progress);
    }

    public static Export ofPast(PastTree<SortedTree> tree, String root, Consumer<String> progress) {
        return new Export(root, new Past(tree), progress);
    }

    public Summary write(OutputStream out) throws IOException, InterruptedException {
        Nodes nodes = remaining().reporting("Exported", progress);
        for (Node node = nodes.next(); node != null; node = nodes.next()) {
            if (origin instanceof Live) {
                LiveNodes.checkAclVisible(node);
            }
            add(node, out);
        }
        if (count == 0) {
            throw new IOException(root + " does not exist");
        }
        boolean instant = !(origin instanceof Live live) || isUnchanged(live.client());
        line(
                new JsonObject()
                        .put("end", true)
                        .put("znodes", count)
                        .put("instant", instant)
                        .put("crc32c", checksum.getValue()),
                out);
        out.flush();
        return new Summary(count, instant);
    }

    /**
     * Writes {@code FILE.partial}, and renames it when it is complete.
     *
     * @param resume whether to continue a partial file
     */
    public Summary write(Path file, boolean resume) throws IOException, InterruptedException {
        Path partial = Path.of(file + ".partial");
        if (Files.exists(file)) {
            throw new IOException(file + " exists already");
        }
        if (!Files.exists(partial)) {

            DurableFiles.replacePrivately(partial, _ -> {});
        } else if (!resume) {
            throw new IOException(partial + " exists. Continue it with --resume, or delete it");
        }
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

    /** Takes over the complete lines of a partial file, and returns their length. */
    private long reread(Path partial) throws IOException {
        long length = 0;
        long size = Files.size(partial);
        try (ExportReader reader = new ExportReader(partial)) {
            if (!reader.header().equals(JsonReader.read(header().toString()))) {
                throw new IOException(
                        partial + " is of another subtree, ensemble or moment. Delete it");
            }
            // The last line may lack its line break, so it is written again.
            Node node = readable(reader);
            for (Node next = node == null ? null : readable(reader);
                    next != null;
                    next = readable(reader)) {
                length += add(node, OutputStream.nullOutputStream());
                node = next;
            }
        }
        if (length > size) {
            throw new IOException(partial + " was changed. Delete it");
        }
        return length;
    }

    private static Node readable(ExportReader reader) {
        try {
            return reader.next();
        } catch (IOException cut) {
            return null;
        }
    }

    private JsonObject header() {
        JsonObject json =
                new JsonObject()
                        .put("format", ExportReader.FORMAT)
                        .put("version", ExportReader.VERSION)
                        .put("root", root);
        return switch (origin) {
            case Live live -> json.put("servers", live.servers());
            case Past past -> json.put("moment", past.tree().point().json());
        };
    }

    private Nodes remaining() throws IOException, InterruptedException {
        return switch (origin) {
            case Live live -> new LiveNodes(live.client(), root, last);
            case Past past -> {
                Nodes nodes = PastNodes.ofExisting(past.tree(), root);
                for (long i = 0; i < count; i++) {
                    nodes.next();
                }
                yield nodes;
            }
        };
    }

    private int add(Node node, OutputStream out) throws IOException {
        int length = count++ == 0 ? line(header(), out) : 0;
        last = node.path();
        revisions = node.revision().hash(revisions, last);
        return length + line(NodeJson.write(node), out);
    }

    private int line(JsonObject json, OutputStream out) throws IOException {
        byte[] bytes = (json + "\n").getBytes(StandardCharsets.UTF_8);
        checksum.update(bytes);
        out.write(bytes);
        return bytes.length;
    }

    /**
     * If a second pass finds the same revisions, all znodes were as exported between the passes.
     */
    private boolean isUnchanged(ZabraClient client) throws InterruptedException {
        progress.accept("Checking whether the subtree has changed");
        TreeWalk walk = TreeWalk.of(client, root, path -> !Node.isSystem(path));
        long again = 0;
        for (TreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            again = Node.Revision.of(found.stat().orElseThrow()).hash(again, found.path());
        }
        return again == revisions;
    }
}
