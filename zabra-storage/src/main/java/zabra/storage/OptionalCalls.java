package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Says whether this process may make the system calls that a server can do without. A filter can
 * kill a process for a call, and does not tell beforehand for which. Thread-safe.
 */
public final class OptionalCalls {
    private static final Pattern UNFILTERED = Pattern.compile("(?m)^Seccomp:\\s*0$");

    private static volatile boolean avoided;

    private OptionalCalls() {}

    /** A server calls this at its start. A command does not, because it can be run again. */
    public static void avoidUnderAFilter() {
        avoided =
                System.getProperty("os.name").equals("Linux")
                        && mayBeFiltered(Path.of("/proc/self/status"));
    }

    static boolean mayBeFiltered(Path status) {
        try {
            return !UNFILTERED
                    .matcher(Files.readString(status, StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException e) {
            return true;
        }
    }

    static boolean areAllowed() {
        return !avoided;
    }
}
