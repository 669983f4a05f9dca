package zabra.storage;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A directory of the operating system. Syncs with {@code fdatasync}; refuses what it may not read
 * or write with a message that names the file and the user.
 *
 * <p>A thread that uses a file must not be interrupted: the channel would close.
 */
public final class FileSystemDisk implements Disk {
    private final Path directory;

    /**
     * @param create whether a missing directory is made, durably and closed to other users;
     *     otherwise it is refused
     */
    public FileSystemDisk(Path directory, boolean create) throws IOException {
        this(directory);
        if (!Files.exists(this.directory)) {
            checkReachable(this.directory);
            refuseBrokenLink(this.directory);
            if (!create) {
                throw new NoSuchFileException(
                        this.directory.toString(),
                        null,
                        "the directory does not exist and must not be created"
                                + " (zookeeper.datadir.autocreate=false): create it, or correct"
                                + " dataDir and dataLogDir");
            }
            createDurably(this.directory, true);
        }
        if (!Files.isDirectory(this.directory)) {
            throw new IOException(this.directory + " is not a directory");
        }
        if (!Files.isReadable(this.directory)
                || !Files.isWritable(this.directory)
                || !Files.isExecutable(this.directory)) {
            throw denied(this.directory.toString());
        }
    }

    private FileSystemDisk(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /** An existing directory that need not be writable, such as one on a read-only mount. */
    public static FileSystemDisk forReading(Path directory) throws IOException {
        checkReachable(directory.resolve("."));
        if (!Files.exists(directory)) {
            refuseBrokenLink(directory);
            throw new NoSuchFileException(
                    directory.toAbsolutePath().toString(), null, "no such directory");
        }
        return Files.isDirectory(directory) && Files.isReadable(directory)
                ? new FileSystemDisk(directory)
                : new FileSystemDisk(directory, false);
    }

    /** For a directory that may be missing. Each operation on a missing directory fails. */
    public static FileSystemDisk unchecked(Path directory) {
        return new FileSystemDisk(directory);
    }

    /** Fails if this user may not even find out whether the path exists. */
    public static void checkReachable(Path path) throws AccessDeniedException {
        try {
            path.getFileSystem().provider().checkAccess(path);
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            // It is missing, which the caller handles.
        }
    }

    /** Whether this user can write into the directory, after creating it if necessary. */
    public static boolean isWritableOrCreatable(Path directory) {
        Path existing = nearestExisting(directory);
        return Files.isDirectory(existing)
                && Files.isWritable(existing)
                && Files.isExecutable(existing);
    }

    /** The path itself, or its nearest parent that exists. That may be a link without a target. */
    private static Path nearestExisting(Path path) {
        Path existing = path.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        return existing;
    }

    /** Names the link on this path whose target is missing, and says what to do. */
    public static Optional<String> brokenLink(Path path) {
        Path link = nearestExisting(path);
        try {
            return Files.isSymbolicLink(link) && Files.notExists(link)
                    ? Optional.of(
                            link
                                    + " is a link to "
                                    + DurableFiles.followLinks(link)
                                    + ", which does not exist. Mount its disk, or correct the link")
                    : Optional.empty();
        } catch (IOException removed) {
            return Optional.empty();
        }
    }

    /** Fails with {@link #brokenLink}. */
    public static void refuseBrokenLink(Path path) throws NoSuchFileException {
        Optional<String> link = brokenLink(path);
        if (link.isPresent()) {
            throw new NoSuchFileException(path.toString(), null, link.get());
        }
    }

    /** Where the files are. */
    public Path directory() {
        return directory;
    }

    /** Creates a directory and its missing parents, and syncs the name of each. */
    public static void createDurably(Path path) throws IOException {
        createDurably(path, false);
    }

    private static void createDurably(Path path, boolean closed) throws IOException {
        Path parent = path.getParent();
        if (parent != null && !Files.exists(parent)) {
            createDurably(parent);
        }
        try {
            if (closed) {
                FileAccess.createClosedDirectory(path);
            } else {
                Files.createDirectory(path);
            }
        } catch (AccessDeniedException e) {
            throw denied(path.toString());
        }
        // A sync needs the right to read, and mkdir does not. syncWithParents warns of that.
        if (parent != null && Files.isReadable(parent)) {
            DurableFiles.sync(parent);
        }
    }

    private static AccessDeniedException denied(String file) {
        return new AccessDeniedException(
                file,
                null,
                "user "
                        + System.getProperty("user.name")
                        + " may not read and write it: correct its owner and permissions");
    }

    @Override
    public List<String> list() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            for (Path path : stream) {
                if (Files.isRegularFile(path)) {
                    names.add(path.getFileName().toString());
                }
            }
        } catch (java.nio.file.DirectoryIteratorException e) {
            throw e.getCause();
        }
        names.sort(null);
        return names;
    }

    @Override
    public boolean exists(String name) {
        return Files.exists(path(name));
    }

    @Override
    public long size(String name) throws IOException {
        return Files.size(path(name));
    }

    @Override
    public long modifiedMillis(String name) throws IOException {
        return Files.getLastModifiedTime(path(name)).toMillis();
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return openOrCreate(name);
    }

    @Override
    public DiskFile openClosedToOthers(String name) throws IOException {
        return openOrCreate(name, FileAccess.initialMode(path(name), "rw-rw----"));
    }

    private DiskFile openOrCreate(String name, FileAttribute<?>... mode) throws IOException {
        try {
            return new ChannelFile(
                    path(name),
                    FileChannel.open(
                            path(name),
                            Set.of(
                                    StandardOpenOption.READ,
                                    StandardOpenOption.WRITE,
                                    StandardOpenOption.CREATE),
                            mode));
        } catch (AccessDeniedException e) {
            throw denied(describe(name));
        } catch (FileSystemException e) {
            throw NoRoomException.from(path(name), e.getReason(), e).orElse(e);
        }
    }

    @Override
    public DiskFile openForRead(String name) throws IOException {
        try {
            return new ChannelFile(
                    path(name), FileChannel.open(path(name), StandardOpenOption.READ));
        } catch (AccessDeniedException e) {
            throw denied(describe(name));
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        if (exists(to)) {
            FileAccess.copy(path(to), path(from));
        }
        try {
            Files.move(
                    path(from),
                    path(to),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (FileSystemException e) {
            throw NoRoomException.from(path(to), e.getReason(), e).orElse(e);
        }
    }

    @Override
    public boolean link(String existing, String name) throws IOException {
        if (Files.isSymbolicLink(path(existing))) {
            // The new name would not keep the data.
            return false;
        }
        try {
            Files.createLink(path(name), path(existing));
            return true;
        } catch (UnsupportedOperationException | FileSystemException e) {
            return false;
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.delete(path(name));
    }

    @Override
    public void syncDirectory() throws IOException {
        DurableFiles.sync(directory);
    }

    @Override
    public long freeBytes() throws IOException {
        return freeBytes(directory);
    }

    /** Fails if the directory is missing, or if its file system does not tell its free space. */
    public static long freeBytes(Path directory) throws IOException {
        // Unlike FileStore, File reads no mount table. After an error, its total is 0.
        File volume = new File(directory.toString());
        long free = volume.getUsableSpace();
        if (free == 0 && volume.getTotalSpace() == 0) {
            throw new IOException(directory + ": the file system does not tell its free space");
        }
        return free;
    }

    @Override
    public long totalBytes() {
        long total = new File(directory.toString()).getTotalSpace();
        return total > 0 ? total : Long.MAX_VALUE;
    }

    @Override
    public Object volume() {
        try {
            return FileAccess.device(directory);
        } catch (IOException missing) {
            return directory;
        }
    }

    /**
     * Makes the call also under a filter of system calls, because the server cannot go on
     * otherwise.
     */
    @Override
    public boolean makeHole(String name, long from, long to) throws IOException {
        Optional<NativeFiles> calls = NativeFiles.link();
        return calls.isPresent()
                && !Files.isSymbolicLink(path(name))
                && Files.getAttribute(path(name), "unix:nlink").equals(1)
                && calls.get().makeHole(path(name), from, to);
    }

    @Override
    public String describe(String name) {
        return directory.resolve(name).toString();
    }

    private Path path(String name) {
        if (name.isEmpty() || name.indexOf('/') >= 0 || name.equals("..") || name.equals(".")) {
            throw new IllegalArgumentException("not a plain file name: " + name);
        }
        return directory.resolve(name);
    }

    /** The operating system says what went wrong, not with which file. */
    static IOException named(Path path, IOException e) {
        return new IOException(path + ": " + e.getMessage(), e);
    }

    private static IOException ofWrite(Path path, IOException e) {
        return NoRoomException.from(path, e.getMessage(), e).orElseGet(() -> named(path, e));
    }

    /** An open file. Pieces bound the direct buffer that the JDK keeps per thread. */
    private record ChannelFile(Path path, FileChannel channel) implements DiskFile {
        private static final int PIECE = 1 << 20;

        /**
         * Large, because the file system takes the space for one piece at once, which is several
         * times cheaper; and direct, because the JDK would copy an array first.
         */
        private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(PIECE).asReadOnlyBuffer();

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            try {
                return channel.read(
                        ByteBuffer.wrap(target, offset, Math.min(length, PIECE)), position);
            } catch (ClosedChannelException e) {
                throw e;
            } catch (IOException e) {
                throw named(path, e);
            }
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) throws IOException {
            int done = 0;
            try {
                while (done < length) {
                    int piece = Math.min(length - done, PIECE);
                    done +=
                            channel.write(
                                    ByteBuffer.wrap(source, offset + done, piece), position + done);
                }
            } catch (IOException e) {
                throw ofWrite(path, e);
            }
        }

        @Override
        public void zero(long from, long to) throws IOException {
            try {
                for (long at = from; at < to; ) {
                    int piece = (int) Math.min(PIECE, to - at);
                    at += channel.write(ZEROS.duplicate().limit(piece), at);
                }
            } catch (IOException e) {
                throw ofWrite(path, e);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            long now = channel.size();
            try {
                if (size < now) {
                    channel.truncate(size);
                } else if (size > now) {
                    channel.write(ByteBuffer.wrap(new byte[1]), size - 1);
                }
            } catch (IOException e) {
                throw ofWrite(path, e);
            }
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void sync() throws IOException {
            try {
                channel.force(false);
            } catch (IOException e) {
                throw named(path, e);
            }
        }

        @Override
        public void forget(long from, long to) {
            PageCache.forget(path, from, to);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
