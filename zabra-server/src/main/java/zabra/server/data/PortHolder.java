package zabra.server.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import zabra.server.config.DataDirs;
import zabra.storage.Processes;

/**
 * Finds out whether the process that listens on a port may be the server of a data directory. Linux
 * hides the open files of another user, but shows the commands of that user. The first row that
 * fits decides:
 *
 * <pre>
 * what Linux shows                                     the process is
 * its open files                                       here, unless they are all in other directories
 * no user of the port                                  perhaps here
 * Docker's proxy has the port                          perhaps here
 * its user owns one of the directories, or a file      perhaps here
 * its user cannot write the directories                elsewhere
 * its user runs servers, all with other directories    elsewhere
 * anything else                                        perhaps here
 * </pre>
 */
public final class PortHolder {
    private static final int OTHERS_WRITE = 0b000_010_010;
    private static final int OTHERS_ENTER = 0b000_001_001;

    private PortHolder() {}

    /** True only if Linux shows that the process does not use these directories. */
    public static boolean isElsewhere(int port, DataDirs dirs) {
        Optional<OwnerProcess> visible = OwnerProcess.listeningOn(port);
        if (visible.isPresent()) {
            return visible.get().usesOnlyOtherThan(dirs);
        }
        Set<Integer> users = Processes.usersListeningOn(port);
        return !users.isEmpty()
                && users.stream().allMatch(user -> isUserElsewhere(user, port, dirs));
    }

    /** Whether Docker's proxy has the port. The server behind it may have any user. */
    private static boolean forwards(int user, int port) {
        return processesOf(user)
                .anyMatch(each ->
                        each.arguments().contains("-host-port")
                                && each.arguments().contains(Integer.toString(port)));
    }

    private static Stream<OwnerProcess> processesOf(int user) {
        return Processes.others().stream()
                .filter(pid -> Processes.isOf(user, pid))
                .map(OwnerProcess::read);
    }

    private static boolean isUserElsewhere(int user, int port, DataDirs dirs) {
        if (forwards(user, port)) {
            return false;
        }
        try {
            boolean mayWrite = user == 0;
            for (Path directory : DataVolumes.directories(dirs)) {
                if (Files.isDirectory(directory)) {
                    if (hasFileOf(user, directory)) {
                        return false;
                    }
                    // The server of a shared file system may treat all users alike.
                    mayWrite |=
                            HiddenProcesses.isShared(directory)
                                    || othersMayWrite(directory.toRealPath(), user);
                }
            }
            return !mayWrite || runsOnlyOtherServers(user, dirs);
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean hasFileOf(int user, Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : Stream.concat(Stream.of(directory), files).toList()) {
                if (Processes.owner(file) == user) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Whether the modes let the user write here. Assumes that the user is in every group. */
    private static boolean othersMayWrite(Path directory, int user) throws IOException {
        for (Path each = directory; each != null; each = each.getParent()) {
            if ((mode(each) & OTHERS_ENTER) == 0 && Processes.owner(each) != user) {
                return false;
            }
        }
        return (mode(directory) & OTHERS_WRITE) != 0;
    }

    private static int mode(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:mode");
    }

    /**
     * Whether the user runs servers, and none uses these directories. A Zabra server would have
     * locked them.
     */
    private static boolean runsOnlyOtherServers(int user, DataDirs dirs) {
        List<OwnerProcess> servers = processesOf(user).filter(PortHolder::seemsServer).toList();
        return !servers.isEmpty()
                && servers.stream()
                        .filter(OwnerProcess::isZooKeeper)
                        .allMatch(zooKeeper -> zooKeeper.namesOnlyOtherThan(dirs));
    }

    /** Whether the process runs only a ZooKeeper server, or has the argument {@code server}. */
    private static boolean seemsServer(OwnerProcess process) {
        return process.isZooKeeper()
                ? process.isZooKeeperAlone()
                : process.arguments().contains("server");
    }
}
