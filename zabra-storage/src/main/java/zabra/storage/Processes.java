package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads what Linux shows in /proc. A process that has ended, or that this user may not inspect, has
 * empty files, no arguments and no open files. So has every process on another system.
 */
public final class Processes {
    public static final Path ROOT = Path.of("/proc");

    /** Stands for the number of this process, which may have another number in /proc. */
    public static final long SELF = -1;

    /** The state of a listening socket in the kernel's tables. */
    private static final String LISTENING = "0A";

    /**
     * A file or a socket that a process has open.
     *
     * @param link leads to the file, also if the process has other mounts
     * @param name the path as that process sees it
     */
    public record OpenFile(Path link, Path name) {
        /** The permissions of the link say how the file was opened. */
        public boolean isWritten() {
            try {
                return Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                        .contains(PosixFilePermission.OWNER_WRITE);
            } catch (IOException closed) {
                return false;
            }
        }

        /** Whether the path leads to this file. */
        public boolean is(Path file) {
            try {
                return Files.isSameFile(link, file);
            } catch (IOException missing) {
                return false;
            }
        }

        /** Whether the directory has this file under the same name. */
        public boolean isIn(Path directory) {
            Path last = name.getFileName();
            return last != null
                    && directory.getFileSystem().equals(last.getFileSystem())
                    && is(directory.resolve(last));
        }
    }

    private Processes() {}

    /** The numbers of all visible processes except this one. */
    public static List<Long> others() {
        long own = ProcessHandle.current().pid();
        return list(ROOT).stream()
                .map(entry -> entry.getFileName().toString())
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .filter(pid -> pid != own)
                .toList();
    }

    /** The directory with the files and links of a process. */
    public static Path directory(long pid) {
        return ROOT.resolve(pid == SELF ? "self" : Long.toString(pid));
    }

    /** A file of a process, such as {@code environ}. Each byte becomes one character. */
    public static String read(long pid, String file) {
        return read(directory(pid).resolve(file));
    }

    /** A file about the whole machine, such as {@code meminfo}. */
    public static String ofMachine(String file) {
        return read(ROOT.resolve(file));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException endedOrHidden) {
            return "";
        }
    }

    public static List<String> arguments(long pid) {
        String line = read(pid, "cmdline");
        return line.isEmpty() ? List.of() : List.of(line.split("\0"));
    }

    public static List<OpenFile> openFiles(long pid) {
        List<OpenFile> open = new ArrayList<>();
        for (Path link : list(directory(pid).resolve("fd"))) {
            try {
                open.add(new OpenFile(link, Files.readSymbolicLink(link)));
            } catch (IOException closed) {
                // A server closes sockets all the time, and its other files still count.
            }
        }
        return open;
    }

    /** The first other process that has such a file open. */
    public static Optional<Long> having(Predicate<OpenFile> wanted) {
        return others().stream()
                .filter(pid -> openFiles(pid).stream().anyMatch(wanted))
                .findFirst();
    }

    /** Another process that listens on this TCP port, at any address. */
    public static Optional<Long> listeningOn(int port) {
        Set<String> sockets = listeningSockets(port).keySet();
        return sockets.isEmpty()
                ? Optional.empty()
                : having(file -> sockets.contains(file.name.toString()));
    }

    /** The users who listen on this TCP port. Linux shows them also if it hides their processes. */
    public static Set<Integer> usersListeningOn(int port) {
        return Set.copyOf(listeningSockets(port).values());
    }

    /** The user of each socket, by the name that the socket has among the open files. */
    private static Map<String, Integer> listeningSockets(int port) {
        String ending = ":%04X".formatted(port);
        Map<String, Integer> sockets = new HashMap<>();
        for (String table : List.of("net/tcp", "net/tcp6")) {
            for (String line : ofMachine(table).lines().toList()) {
                String[] columns = line.strip().split(" +", -1);
                if (columns[1].endsWith(ending) && columns[3].equals(LISTENING)) {
                    sockets.put(
                            "socket:[" + columns[9] + "]", Integer.parseUnsignedInt(columns[7]));
                }
            }
        }
        return sockets;
    }

    public static int owner(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:uid");
    }

    /** Whether the process runs as this user. */
    public static boolean isOf(int user, long pid) {
        // The columns are the real, the effective, the saved and the file system's user.
        return status(pid, "Uid").endsWith("\t" + Integer.toUnsignedString(user));
    }

    /**
     * A line of the file {@code status}, which everybody may read; empty if the process is gone.
     */
    public static String status(long pid, String key) {
        return value(read(pid, "status"), key);
    }

    private static String value(String status, String key) {
        return status.lines()
                .filter(line -> line.startsWith(key + ":"))
                .map(line -> line.substring(key.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    /**
     * Whether the process has ended, and only waits for its parent. Java counts it as alive. A
     * process keeps its ports and locks until its last thread has ended.
     */
    public static boolean isZombie(long pid) {
        String status = read(pid, "status");
        return value(status, "State").startsWith("Z") && value(status, "Threads").equals("1");
    }

    /**
     * Whether Linux hides the open files of a running process. It does so for another user or
     * group, and for a process that has more capabilities.
     */
    public static boolean isHidden(long pid) {
        try {
            // The same rule guards this link and the links of the open files.
            var _ = Files.readSymbolicLink(directory(pid).resolve("cwd"));
            return false;
        } catch (AccessDeniedException e) {
            return !arguments(pid).stream().allMatch(String::isEmpty);
        } catch (IOException ended) {
            return false;
        }
    }

    private static List<Path> list(Path directory) {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
            all.forEach(entries::add);
        } catch (IOException | DirectoryIteratorException e) {
            // The process has ended, or belongs to another user.
        }
        return entries;
    }
}
