package zabra.cli.crash;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replaces the default file system of a JVM by a {@link DiskTree}, so that the commands run there
 * unchanged. Each directory in the root is a device of its own. There are no owners, modes, times
 * or symbolic links. What it does not simulate throws {@link UnsupportedOperationException}.
 */
public final class SimulatedFiles extends FileSystemProvider {
    static final String JVM_OPTION =
            "-Djava.nio.file.spi.DefaultFileSystemProvider=" + SimulatedFiles.class.getName();

    private final FileSystem system;
    private DiskTree tree = new DiskTree();

    /** The JVM calls this. */
    public SimulatedFiles(FileSystemProvider real) {
        system = new SimulatedFileSystem(this, real.getFileSystem(URI.create("file:///")));
    }

    /** All paths lead into this tree from now on. Fails in a JVM without {@link #JVM_OPTION}. */
    static DiskTree mount(DiskTree tree) {
        ((SimulatedFiles) FileSystems.getDefault().provider()).tree = tree;
        return tree;
    }

    /** Returns -1 if there is no such file. */
    private int find(Path path) throws IOException {
        int node = DiskTree.ROOT;
        for (String name : path.toAbsolutePath().normalize().toString().split("/", -1)) {
            if (node >= 0 && !name.isEmpty()) {
                node = tree.find(node, name);
            }
        }
        return node;
    }

    private int existing(Path path) throws IOException {
        int node = find(path);
        if (node < 0) {
            throw new NoSuchFileException(path.toString());
        }
        return node;
    }

    private int parent(Path path) throws IOException {
        return existing(path.toAbsolutePath().getParent());
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }

    private void refuseExisting(Path path) throws IOException {
        if (find(path) >= 0) {
            throw new FileAlreadyExistsException(path.toString());
        }
    }

    private void refuseNotEmpty(Path path) throws IOException {
        int node = find(path);
        if (node >= 0 && tree.isDirectory(node) && !tree.list(node).isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
    }

    private int create(Path path, boolean directory) throws IOException {
        refuseExisting(path);
        return tree.create(parent(path), name(path), directory, "create " + path);
    }

    @Override
    public FileChannel newFileChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        boolean creates =
                options.contains(StandardOpenOption.CREATE_NEW)
                        || (options.contains(StandardOpenOption.CREATE) && find(path) < 0);
        FileChannel channel =
                new SimulatedChannel(tree, creates ? create(path, false) : existing(path), path);
        if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            channel.truncate(0);
        }
        return channel.position(options.contains(StandardOpenOption.APPEND) ? channel.size() : 0);
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        create(path, true);
    }

    @Override
    public void createLink(Path link, Path file) throws IOException {
        if (!link.getName(0).equals(file.getName(0))) {
            throw new FileSystemException(link.toString(), null, "Invalid cross-device link");
        }
        refuseExisting(link);
        tree.link(parent(link), name(link), existing(file), "link " + link);
    }

    @Override
    public void delete(Path path) throws IOException {
        existing(path);
        refuseNotEmpty(path);
        tree.remove(parent(path), name(path), "delete " + path);
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        int node = existing(source);
        int copy = create(target, tree.isDirectory(node));
        if (!tree.isDirectory(node)) {
            tree.write(copy, 0, tree.content(node), "write " + target);
        }
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        existing(source);
        if (parent(source) != parent(target)) {
            throw new UnsupportedOperationException("no tool moves a file to another directory");
        }
        if (!List.of(options).contains(StandardCopyOption.ATOMIC_MOVE)) {
            // The JDK deletes the target first.
            if (List.of(options).contains(StandardCopyOption.REPLACE_EXISTING)) {
                deleteIfExists(target);
            }
            refuseExisting(target);
        }
        refuseNotEmpty(target);
        tree.rename(
                parent(source),
                name(source),
                name(target),
                "rename " + source + " to " + name(target));
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(
            Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
        int node = existing(directory);
        if (!tree.isDirectory(node)) {
            throw new NotDirectoryException(directory.toString());
        }
        List<Path> paths = new ArrayList<>();
        for (String name : tree.list(node)) {
            if (filter.accept(directory.resolve(name))) {
                paths.add(directory.resolve(name));
            }
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return paths.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public boolean exists(Path path, LinkOption... options) {
        try {
            return find(path) >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        existing(path);
    }

    @Override
    public boolean isSameFile(Path one, Path other) throws IOException {
        return existing(one) == existing(other);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(
            Path path, Class<A> type, LinkOption... options) throws IOException {
        int node = existing(path);
        return type.cast(new Attributes(tree.isDirectory(node), tree.size(node), node));
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return null;
    }

    @Override
    public String getScheme() {
        return "file";
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return system;
    }

    @Override
    public Path getPath(URI uri) {
        return system.getPath(uri.getPath());
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public boolean isHidden(Path path) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        throw new IOException("Mount point not found");
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    private record Attributes(boolean isDirectory, long size, Object fileKey)
            implements BasicFileAttributes {
        @Override
        public boolean isRegularFile() {
            return !isDirectory;
        }

        @Override
        public boolean isSymbolicLink() {
            return false;
        }

        @Override
        public boolean isOther() {
            return false;
        }

        @Override
        public FileTime lastModifiedTime() {
            return FileTime.fromMillis(0);
        }

        @Override
        public FileTime lastAccessTime() {
            return lastModifiedTime();
        }

        @Override
        public FileTime creationTime() {
            return lastModifiedTime();
        }
    }
}
