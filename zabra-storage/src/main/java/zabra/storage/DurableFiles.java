package zabra.storage;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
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
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Replaces files so that a crash or a power cut leaves the old content or the new one: it writes a
 * temporary file, syncs it, renames it, and syncs the directory. Thread-safe.
 */
public final class DurableFiles {
    /** Writes the bytes of a file. It must not close the stream. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Sets the owner and the mode of a new file, before it gets its name. */
    private interface Access {
        void setOn(Path fresh) throws IOException;
    }

    private static final int LINKS_MAX = 40;

    private static final Duration LEFTOVER_AGE = Duration.ofMinutes(10);

    private static final Pattern UNSUPPORTED =
            Pattern.compile("Invalid argument|[Nn]ot supported|not implemented");

    /** A mount or a sandbox can forbid the sync of a directory that it lets a process open. */
    private static final Pattern DENIED =
            Pattern.compile("not permitted|Permission denied|Read-only file system");

    private DurableFiles() {}

    /**
     * Replaces or creates a file. An old file keeps its owner and mode. If the path is a symbolic
     * link, the link stays and its target is replaced.
     */
    public static void replace(Path file, Content content) throws IOException {
        Path target = followLinks(file);
        removeLeftovers(target);
        boolean exists = Files.exists(target);
        write(target, exists ? like(target) : _ -> {}, exists, content);
    }

    /**
     * Replaces or creates a file that gets the owner and mode of another. It replaces a symbolic
     * link itself, so that a link cannot send a command of root to some other file.
     */
    public static void replaceLike(Path model, Path file, Content content) throws IOException {
        removeLeftovers(file.toAbsolutePath());
        write(file.toAbsolutePath(), like(model), true, content);
    }

    /**
     * Replaces or creates a file that only this user can read. It does not list the directory, so
     * the temporary file of a crash stays: {@code .NAME.DIGITS.tmp}.
     */
    public static void replacePrivately(Path file, Content content) throws IOException {
        write(file.toAbsolutePath(), _ -> {}, true, content);
    }

    /** The same, but root gives the file to the owner of its directory. */
    public static void replaceForOwner(Path file, Content content) throws IOException {
        Path target = file.toAbsolutePath();
        write(target, fresh -> FileAccess.copyOwner(target.getParent(), fresh), true, content);
    }

    private static Access like(Path model) {
        return fresh -> FileAccess.copy(model, fresh);
    }

    /** Replaces or creates a small file of a server. */
    public static void replace(Disk disk, String name, byte[] bytes) throws IOException {
        String temporary = name + StorageNames.TMP_SUFFIX;
        try (DiskFile file = disk.open(temporary)) {
            file.truncate(0);
            file.write(0, bytes, 0, bytes.length);
            file.sync();
        }
        disk.rename(temporary, name);
        disk.syncDirectory();
    }

    /** Syncs a file or a directory, and gives it another name in the same directory. */
    public static void rename(Path from, Path to) throws IOException {
        sync(from);
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.toAbsolutePath().getParent());
    }

    /**
     * Makes the bytes of a file, or the names in a directory, durable.
     *
     * @return false for a directory on a file system that has no sync of directories
     */
    public static boolean sync(Path path) throws IOException {
        // Windows opens no directory, and syncs only a file that is open for writing.
        boolean windows = path.getFileSystem().getSeparator().equals("\\");
        if (windows && Files.isDirectory(path)) {
            return false;
        }
        try (FileChannel channel =
                FileChannel.open(
                        path, windows ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
            channel.force(true);
            return true;
        } catch (FileSystemException | ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            if (Files.isDirectory(path) && isUnsupported(String.valueOf(e.getMessage()))) {
                return false;
            }
            throw FileSystemDisk.named(path, e);
        }
    }

    /** Java gives only the text of an error, in the language of the locale. */
    private static boolean isUnsupported(String error) {
        if (UNSUPPORTED.matcher(error).find()) {
            return true;
        }
        // Linux answers this sync with EINVAL, as such a file system does.
        try (FileChannel nothing = FileChannel.open(Path.of("/dev/null"))) {
            nothing.force(true);
            return false;
        } catch (IOException e) {
            return error.equals(e.getMessage());
        }
    }

    /** Syncs a directory. Returns a warning if its file system cannot do that. */
    public static Optional<String> syncWarning(Path directory) throws IOException {
        return sync(directory)
                ? Optional.empty()
                : Optional.of(
                        directory
                                + ": the file system cannot sync directories, so a power cut may"
                                + " lose the newest files there");
    }

    /**
     * Makes the names in a directory durable, and the names that lead to it on its device. Another
     * process may have created or renamed one of them without a sync.
     *
     * @param warnings gets each parent that stays without a sync, unless this user may only pass
     *     through that parent
     * @throws IOException if the disk fails for a directory that this user can change
     */
    public static void syncWithParents(Path directory, Consumer<String> warnings)
            throws IOException {
        syncWithParents(directory, warnings, DurableFiles::sync);
    }

    /** Tests imitate a disk that fails. */
    interface Sync {
        void of(Path directory) throws IOException;
    }

    static void syncWithParents(Path directory, Consumer<String> warnings, Sync sync)
            throws IOException {
        Path real = directory.toRealPath();
        sync.of(real);
        for (Path each = real.getParent();
                each != null && FileAccess.isSameDevice(real, each);
                each = each.getParent()) {
            try {
                sync.of(each);
            } catch (IOException e) {
                boolean denied =
                        e instanceof AccessDeniedException
                                || DENIED.matcher(String.valueOf(e.getMessage())).find();
                boolean writable = Files.isWritable(each);
                if (writable && !denied) {
                    throw e;
                }
                if (writable || !denied) {
                    warnings.accept(
                            "Cannot sync "
                                    + FailureText.of(e)
                                    + ". If "
                                    + real
                                    + " is new, a power cut may lose that directory. Run the"
                                    + " command sync once");
                }
            }
        }
    }

    /**
     * Writes a temporary file, and renames it.
     *
     * @param secret whether other users must not be able to open the temporary file
     */
    private static void write(Path file, Access access, boolean secret, Content content)
            throws IOException {
        // Two processes may write the same file, so each has its own temporary one.
        long number = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        Path temporary =
                file.resolveSibling(
                        "." + file.getFileName() + "." + number + StorageNames.TMP_SUFFIX);
        try {
            try (FileChannel channel = create(temporary, secret)) {
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
                content.writeTo(out);
                out.flush();
                access.setOn(temporary);
                channel.force(true);
            }
            move(temporary, file);
        } finally {
            if (Files.exists(temporary, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(temporary);
            }
        }
        sync(file.getParent());
    }

    private static FileChannel create(Path file, boolean secret) throws IOException {
        FileAttribute<?>[] mode =
                secret ? FileAccess.initialMode(file, "rw-------") : new FileAttribute<?>[0];
        try {
            return FileChannel.open(
                    file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode);
        } catch (AccessDeniedException e) {
            throw new AccessDeniedException(file.getParent().toString());
        }
    }

    /** A file that is mounted by itself cannot be replaced. To write into it would not be safe. */
    private static void move(Path temporary, Path file) throws IOException {
        try {
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            if (e.getReason() == null) {
                throw e;
            }
            throw new FileSystemException(
                    file.toString(),
                    null,
                    "cannot be replaced: "
                            + e.getReason()
                            + (e.getReason().contains("busy")
                                    ? ". If the file is mounted, mount its directory instead"
                                    : ""));
        }
    }

    /** The target of a link need not exist. */
    static Path followLinks(Path file) throws IOException {
        Path target = file.toAbsolutePath();
        for (int links = 0; Files.isSymbolicLink(target); links++) {
            if (links == LINKS_MAX) {
                throw new FileSystemException(file.toString(), null, "too many symbolic links");
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return target;
    }

    /** Removes old temporary files. A new one may belong to another process that still writes. */
    private static void removeLeftovers(Path file) throws IOException {
        long abandoned = Instant.now().minus(LEFTOVER_AGE).toEpochMilli();
        Pattern name = Pattern.compile(Pattern.quote("." + file.getFileName()) + "\\.\\d+\\.tmp");
        try (DirectoryStream<Path> leftovers =
                Files.newDirectoryStream(
                        file.getParent(),
                        each -> name.matcher(each.getFileName().toString()).matches())) {
            for (Path leftover : leftovers) {
                try {
                    if (Files.getLastModifiedTime(leftover, LinkOption.NOFOLLOW_LINKS).toMillis()
                            < abandoned) {
                        Files.delete(leftover);
                    }
                } catch (NoSuchFileException e) {
                    // Its writer has just renamed the file.
                }
            }
        }
    }

    /** Writes a small file in the way in which an epoch is stored, and deletes the file. */
    public static void probe(Disk disk, String name) throws IOException {
        replace(disk, name, new byte[1]);
        disk.delete(name);
    }
}
