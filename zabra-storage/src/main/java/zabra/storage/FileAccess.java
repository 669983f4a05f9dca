package zabra.storage;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Sets the owner, group and mode of a new file, as far as this user may. */
public final class FileAccess {
    private static final String OWNER = "unix:uid";
    private static final String GROUP = "unix:gid";
    private static final String MODE = "unix:mode";
    private static final String DEVICE = "unix:dev";

    private static final int ALL_BITS = 07777;

    private static final int GROUP_BITS = 0070;
    private static final int OTHER_BITS = 0007;

    private FileAccess() {}

    /**
     * Copies owner, group and mode. If the group cannot be kept, the new group gets no more than
     * everybody.
     */
    public static void copy(Path model, Path file) throws IOException {
        if (!hasModes(file)) {
            return;
        }
        int mode = (int) Files.getAttribute(model, MODE) & ALL_BITS;

        if (!copyId(GROUP, model, file)) {
            mode &= ~GROUP_BITS | (mode & OTHER_BITS) << 3;
        }
        setMode(file, mode);
        copyId(OWNER, model, file);
    }

    /** Copies owner and group, and leaves the mode. */
    public static void copyOwner(Path model, Path file) throws IOException {
        if (hasModes(file)) {
            copyId(GROUP, model, file);
            copyId(OWNER, model, file);
        }
    }

    /** Copies the owner, and leaves group and mode. */
    public static void copyUser(Path model, Path file) throws IOException {
        if (hasModes(file)) {
            copyId(OWNER, model, file);
        }
    }

    public static boolean belongsToRoot(Path file) throws IOException {
        return hasModes(file) && Files.getAttribute(file, OWNER).equals(0);
    }

    /** Lets only the owner use a directory. */
    public static void makePrivate(Path directory) throws IOException {
        if (hasModes(directory)) {
            // The bit that passes the group on to new files stays.
            int mode = (int) Files.getAttribute(directory, MODE) & ALL_BITS;
            setMode(directory, mode & ~(GROUP_BITS | OTHER_BITS));
        }
    }

    /** Leaves a file to its owner and its group. It follows a link. */
    public static void closeToOthers(Path file) throws IOException {
        if (hasModes(file)) {
            int mode = (int) Files.getAttribute(file, MODE) & ALL_BITS;
            if ((mode & OTHER_BITS) != 0) {
                Files.setAttribute(file, MODE, mode & ~OTHER_BITS);
            }
        }
    }

    /**
     * Creates a directory that other users of the machine cannot enter. The umask decides what the
     * group may do.
     */
    public static Path createClosedDirectory(Path directory) throws IOException {
        return Files.createDirectory(directory, initialMode(directory, "rwxrwx---"));
    }

    /** The same for an empty file, which must not exist yet. */
    public static Path createClosedFile(Path file) throws IOException {
        return Files.createFile(file, initialMode(file, "rw-rw----"));
    }

    /** The mode for a file that is about to be created, if its file system has modes. */
    static FileAttribute<?>[] initialMode(Path file, String permissions) {
        return hasModes(file)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static void setMode(Path file, int mode) throws IOException {
        if (mode != ((int) Files.getAttribute(file, MODE) & ALL_BITS)) {
            Files.setAttribute(file, MODE, mode, LinkOption.NOFOLLOW_LINKS);
        }
    }

    static boolean isSameDevice(Path one, Path other) throws IOException {
        return device(one).equals(device(other));
    }

    /** The same for all files of a system that does not tell their devices. */
    static Object device(Path file) throws IOException {
        return hasModes(file) ? Files.getAttribute(file, DEVICE) : DEVICE;
    }

    private static boolean hasModes(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /** Returns false if this user may not set it. */
    private static boolean copyId(String attribute, Path model, Path file) throws IOException {
        Object wanted = Files.getAttribute(model, attribute);
        if (wanted.equals(Files.getAttribute(file, attribute, LinkOption.NOFOLLOW_LINKS))) {
            return true;
        }
        // Root must give a file away, or its owner could not use it any more.
        if (!OptionalCalls.areAllowed() && !belongsToRoot(file)) {
            return false;
        }
        try {
            Files.setAttribute(file, attribute, wanted, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (FileSystemException notPermitted) {
            return false;
        }
    }
}
