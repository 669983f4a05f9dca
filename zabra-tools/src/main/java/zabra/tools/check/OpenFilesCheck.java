package zabra.tools.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.network.client.FileHandles;
import zabra.server.data.OwnerProcess;
import zabra.storage.Processes;

/**
 * Warns if a server would take clearly fewer clients than ZooKeeper. ZooKeeper gives all its open
 * files to clients, and Zabra keeps some for itself.
 */
final class OpenFilesCheck {
    /** Above this limit, Zabra takes about as many clients as ZooKeeper. */
    private static final long LOW_LIMIT = 4096;

    /** The JVM raises the soft limit to the hard one. */
    private static final Pattern HARD_LIMIT = Pattern.compile("Max open files +\\d+ +(\\d{1,18}) ");

    private OpenFilesCheck() {}

    /**
     * Looks at the running server, or else at this process. It needs Linux.
     *
     * @param clientsMax {@code maxCnxns}; 0 for no limit
     */
    static Optional<Finding> check(Optional<OwnerProcess> running, int clientsMax) {
        return check(
                Processes.directory(running.map(OwnerProcess::pid).orElse(Processes.SELF)),
                running.map(OwnerProcess::toString).orElse("This command"),
                clientsMax);
    }

    static Optional<Finding> check(Path process, String name, int clientsMax) {
        Matcher found;
        try {
            found = HARD_LIMIT.matcher(Files.readString(process.resolve("limits")));
        } catch (IOException e) {
            return Optional.empty();
        }
        if (!found.find()) {
            return Optional.empty();
        }
        long limit = Long.parseLong(found.group(1));
        int clients = FileHandles.forClients(limit);
        if ((clientsMax > 0 && clientsMax <= clients)
                || (limit > LOW_LIMIT && openFiles(process) <= clients)) {
            return Optional.empty();
        }
        return Optional.of(
                FindingKind.OPEN_FILES.found(
                        name
                                + " may open "
                                + limit
                                + " files. With that limit Zabra takes "
                                + clients
                                + " clients, because it keeps the other files for itself. ZooKeeper"
                                + " takes more."));
    }

    /** 0 for the process of another user. */
    private static long openFiles(Path process) {
        try (Stream<Path> all = Files.list(process.resolve("fd"))) {
            return all.count();
        } catch (IOException e) {
            return 0;
        }
    }
}
