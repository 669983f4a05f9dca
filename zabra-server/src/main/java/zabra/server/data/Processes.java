package zabra.server.data;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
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
 * Reads what Linux shows of the other processes. A process that has ended, or that this user may
 * not inspect, has no arguments and no open files. {@link HiddenProcesses} says when that matters.
 */
final class Processes {
    static final Path ROOT = Path.of("/proc");

    /** The state of a listening socket in the kernel's tables. */
    private static final String LISTENING = "0A";

    /**
     * A file or a socket that a process has open.
     *
     * @param link leads to the file, also if the process has other mounts
     * @param name the path as that process sees it
     */
    record OpenFile(Path link, Path name) {
        /** The permissions of the link say how the file was opened. */
        boolean isWritten() {
            try {
                return Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                        .contains(PosixFilePermission.OWNER_WRITE);
            } catch (IOException closed) {
                return false;
            }
        }

        /** Whether the directory has this file under the same name. */
        boolean isIn(Path directory) {
            try {
                return Files.isSameFile(
                        link, directory.resolve(String.valueOf(name.getFileName())));
            } catch (IOException | InvalidPathException missing) {
                return false;
            }
        }
    }

    private Processes() {}

    /** The numbers of all visible processes except this one. */
    static List<Long> others() {
        long own = ProcessHandle.current().pid();
        return list(ROOT).stream()
                .map(entry -> entry.getFileName().toString())
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .filter(pid -> pid != own)
                .toList();
    }

    static List<String> arguments(long pid) {
        try {
            String line =
                    Files.readString(ROOT.resolve(pid + "/cmdline"), StandardCharsets.ISO_8859_1);
            return List.of(line.split("\0"));
        } catch (IOException e) {
            return List.of();
        }
    }

    static List<OpenFile> openFiles(long pid) {
        List<OpenFile> open = new ArrayList<>();
        for (Path link : list(ROOT.resolve(pid + "/fd"))) {
            try {
                open.add(new OpenFile(link, Files.readSymbolicLink(link)));
            } catch (IOException closed) {
                // A server closes sockets all the time, and its other files still count.
            }
        }
        return open;
    }

    /** The first other process that has such a file open. */
    static Optional<Long> having(Predicate<OpenFile> wanted) {
        return others().stream()
                .filter(pid -> openFiles(pid).stream().anyMatch(wanted))
                .findFirst();
    }

    /** Another process that listens on this TCP port, at any address. */
    static Optional<Long> listeningOn(int port) {
        Set<String> sockets = listeningSockets(port).keySet();
        return sockets.isEmpty()
                ? Optional.empty()
                : having(file -> sockets.contains(file.name.toString()));
    }

    /** The users who listen on this TCP port. Linux shows them also if it hides their processes. */
    static Set<Integer> usersListeningOn(int port) {
        return Set.copyOf(listeningSockets(port).values());
    }

    /** The user of each socket, by the name that the socket has among the open files. */
    private static Map<String, Integer> listeningSockets(int port) {
        String ending = ":%04X".formatted(port);
        Map<String, Integer> sockets = new HashMap<>();
        for (String table : List.of("net/tcp", "net/tcp6")) {
            try {
                for (String line : Files.readAllLines(ROOT.resolve(table))) {
                    String[] columns = line.strip().split(" +", -1);
                    if (columns[1].endsWith(ending) && columns[3].equals(LISTENING)) {
                        sockets.put(
                                "socket:[" + columns[9] + "]",
                                Integer.parseUnsignedInt(columns[7]));
                    }
                }
            } catch (IOException e) {
                // The system is not Linux, or has no IPv6.
            }
        }
        return sockets;
    }

    static int owner(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:uid");
    }

    /** Whether the process runs as this user. */
    static boolean isOf(int user, long pid) {
        // The columns are the real, the effective, the saved and the file system's user.
        return status(pid, "Uid").endsWith("\t" + Integer.toUnsignedString(user));
    }

    /**
     * A line of the file {@code status}, which everybody may read; empty if the process is gone.
     */
    static String status(long pid, String key) {
        try {
            return Files.readAllLines(ROOT.resolve(pid + "/status"), StandardCharsets.ISO_8859_1)
                    .stream()
                    .filter(line -> line.startsWith(key + ":"))
                    .map(line -> line.substring(key.length() + 1).strip())
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Whether Linux hides the open files of a running process. It does so for another user or
     * group, and for a process that has more capabilities.
     */
    static boolean isHidden(long pid) {
        try {
            // The same rule guards this link and the links of the open files.
            var _ = Files.readSymbolicLink(ROOT.resolve(pid + "/cwd"));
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
