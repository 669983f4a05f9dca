package zabra.tools.check;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a server would log. Only the launcher knows that.
 *
 * @param fileName of the log in the directory, unless there is a configuration of Logback
 * @param hasConsoleLevel whether the user has chosen what goes to standard output
 * @param logback the user's configuration of Logback
 * @param loggers the loggers that this configuration names
 */
public record ServerLog(
        Path directory,
        String fileName,
        boolean hasConsoleLevel,
        Optional<String> logback,
        List<String> loggers) {}
