package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.storage.DurableFiles;
import zabra.storage.FailureText;
import zabra.storage.FileAccess;

/**
 * Keeps objects as files that only their owner can read. It never creates its root, which may be an
 * absent mount. What root writes gets the owner of its directory, so that the backup's user can go
 * on.
 *
 * @param pageNames a directory has no order, so a listing reads it once for each so many names
 */
record DirectoryStore(Path root, int pageNames) implements ObjectStore {
    /** A name needs up to 200 bytes, so a large page takes less than a tenth of the heap. */
    private static final int HEAP_BYTES_FOR_A_NAME = 2500;

    DirectoryStore(Path root) {
        this(
                root,
                Math.clamp(
                        Runtime.getRuntime().maxMemory() / HEAP_BYTES_FOR_A_NAME,
                        50_000,
                        2_000_000));
    }

    @Override
    public void scanSizes(String prefix, Visitor<Entry> visitor) throws IOException {
        scan(
                prefix,
                key -> {
                    long bytes;
                    try {
                        bytes = Files.size(root.resolve(key));
                    } catch (NoSuchFileException e) {
                        // The names are older, and lack the piece that it was merged into.
                        bytes = 0;
                    }
                    visitor.visit(new Entry(key, bytes));
                });
    }

    @Override
    public void scan(String prefix, Visitor<String> visitor) throws IOException {
        if (Files.notExists(root)) {
            throw new IOException(root + ": no such directory. Create or mount it");
        }
        int slash = prefix.indexOf('/');
        if (slash >= 0) {
            scanSeries(prefix.substring(0, slash), prefix.substring(slash + 1), visitor);
            return;
        }
        Map<String, String> unreadable = new TreeMap<>();
        scan(
                root,
                prefix,
                name -> {
                    // A file in a series can have a name that ends like that of a series.
                    if (!Series.isName(name) || Files.isRegularFile(root.resolve(name))) {
                        visitor.visit(name);
                        return;
                    }
                    try {
                        scanSeries(name, "", visitor);
                    } catch (FileSystemException e) {
                        unreadable.put(name, FailureText.of(e));
                    }
                });
        if (!unreadable.isEmpty()) {
            throw new PartialListing(unreadable);
        }
    }

    private void scanSeries(String series, String prefix, Visitor<String> visitor)
            throws IOException {
        scan(root.resolve(series), prefix, file -> visitor.visit(series + "/" + file));
    }

    private void scan(Path directory, String prefix, Visitor<String> visitor) throws IOException {
        String after = "";
        while (true) {
            TreeSet<String> page = page(directory, prefix, after);
            for (String name : page) {
                visitor.visit(name);
            }
            if (page.size() < pageNames) {
                return;
            }
            after = page.last();
        }
    }

    private TreeSet<String> page(Path directory, String prefix, String after) throws IOException {
        TreeSet<String> page = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (name.startsWith(prefix)
                        && name.compareTo(after) > 0
                        && (page.size() < pageNames || name.compareTo(page.last()) < 0)) {
                    page.add(name);
                    if (page.size() > pageNames) {
                        page.pollLast();
                    }
                }
            }
        } catch (NoSuchFileException e) {
            // The last object of a series has just been deleted, and its directory with it.
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return page;
    }

    @Override
    public void put(String key, ByteBuffer bytes) throws IOException {
        Path file = root.resolve(key);
        Path directory = file.getParent();
        if (!Files.isDirectory(directory)) {
            // A log alone is useless, so only a snapshot may begin a series.
            if (Piece.parse(key).filter(piece -> piece.isLog() || piece.isIdle()).isPresent()) {
                throw new IOException(directory + " has disappeared");
            }
            FileAccess.copyOwner(root.toRealPath(), Files.createDirectory(directory));
            DurableFiles.sync(root);
        }
        DurableFiles.replaceForOwner(file, out -> Channels.newChannel(out).write(bytes));
    }

    @Override
    public boolean exists(String key) {
        return Files.isRegularFile(root.resolve(key));
    }

    @Override
    public byte[] get(String key) throws IOException {
        try {
            return Files.readAllBytes(root.resolve(key));
        } catch (FileSystemException | ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            // Java does not name the file of a bad sector.
            throw (IOException)
                    new FileSystemException(describe(key), null, e.getMessage()).initCause(e);
        }
    }

    @Override
    public void delete(String key) throws IOException {
        Path file = root.resolve(key);
        Files.deleteIfExists(file);
        try {
            Files.deleteIfExists(file.getParent());
        } catch (DirectoryNotEmptyException | AccessDeniedException e) {
            // The series has more objects, or this user may not change the root.
        }
    }

    @Override
    public void sync(String series) throws IOException {
        if (Files.isDirectory(root.resolve(series))) {
            DurableFiles.sync(root.resolve(series));
        }
        DurableFiles.sync(root);
    }

    @Override
    public String describe(String key) {
        return root.resolve(key).toString();
    }

    /** The user may have given {@code .} or a link. */
    @Override
    public String name() throws IOException {
        String given = String.valueOf(root.toAbsolutePath().normalize().getFileName());
        return Series.isName(given) ? given : String.valueOf(root.toRealPath().getFileName());
    }
}
