package zabra.server.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import zabra.server.config.DataDirs;
import zabra.storage.Processes;

/** Says why {@link OwnerProcess} may miss a server that uses a directory. */
public final class HiddenProcesses {
    /** Linux gives this number to the namespace that has all processes of the machine. */
    private static final String WHOLE_MACHINE = "pid:[4026531836]";

    private static final String UNKNOWN = "it cannot find out whether it sees all processes";

    private static final Pattern SHARED =
            Pattern.compile("nfs.*|cifs|smb.*|ceph|lustre|gfs2|ocfs2|gpfs|9p|virtiofs|fuse\\..*");

    /** The check skips these login programs. They hide their open files, but write no log. */
    private static final Set<String> OF_A_LOGIN =
            Set.of(
                    "sshd",
                    "sshd-session",
                    "ssh-agent",
                    "gpg-agent",
                    "systemd",
                    "(sd-pam)",
                    "su",
                    "runuser",
                    "sudo");

    private HiddenProcesses() {}

    /** Empty if the directory has no log, or if this process sees all that could write the log. */
    public static Optional<String> reason(DataDirs dirs) {
        return WatchedLog.newest(dirs)
                .flatMap(log -> reason(log, Processes.ROOT).or(() -> ofWriter(log)));
    }

    /** Names a process of the log's owner whose open files this process may not see. */
    static Optional<String> ofWriter(Path log) {
        try {
            int writer = Processes.owner(log);
            // Detects the mount option hidepid, which hides process 1 because root owns that
            // process.
            if (!Files.exists(Processes.ROOT.resolve("1"))) {
                return Optional.of("the mount of /proc hides some processes");
            }
            return Processes.others().stream()
                    .filter(pid ->
                            pid != 1 && Processes.isOf(writer, pid) && Processes.isHidden(pid))
                    .filter(pid -> !OF_A_LOGIN.contains(Processes.status(pid, "Name")))
                    .findFirst()
                    .map(pid ->
                            "it cannot see the open files of process "
                                    + pid
                                    + ", which has the user of the log, but another group or more"
                                    + " capabilities");
        } catch (IOException e) {
            return Optional.of(UNKNOWN);
        }
    }

    static boolean isShared(Path file) throws IOException {
        return SHARED.matcher(Files.getFileStore(file).type()).matches();
    }

    static Optional<String> reason(Path log, Path processes) {
        Path self = processes.resolve("self");
        if (!Files.isDirectory(self)) {
            return Optional.of("this system does not show the open files of other processes");
        }
        try {
            if (!Files.readSymbolicLink(self.resolve("ns/pid")).toString().equals(WHOLE_MACHINE)) {
                return Optional.of("it runs in a container, and sees no process outside");
            }
            UserPrincipal user = Files.getOwner(self);
            UserPrincipal writer = Files.getOwner(log);
            if (!user.equals(writer) && !user.getName().equals("root")) {
                return Optional.of("it cannot see the processes of the user " + writer.getName());
            }
            return isShared(log)
                    ? Optional.of(
                            "other machines can write to this file system ("
                                    + Files.getFileStore(log).type()
                                    + ")")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of(UNKNOWN);
        }
    }
}
