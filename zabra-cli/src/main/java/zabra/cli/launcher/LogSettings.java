package zabra.cli.launcher;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Chooses the destination of the server's log, before anything is logged. Logback silently ignores
 * a configuration that does not exist, and a file that it cannot write. But a server must not run
 * without a log that somebody can find.
 */
final class LogSettings {
    /** The system property that names logback's configuration: a file, resource or URL. */
    static final String CONFIGURATION = "logback.configurationFile";

    private LogSettings() {}

    /**
     * Takes the configuration that was named; else {@code logback.xml} beside the server's own
     * configuration; else that of this program, which writes into {@value
     * LogConfigurator#DIRECTORY}, too.
     *
     * @param config the server's configuration file; null if there is none
     * @param directory of log files; null or empty if none is wanted
     * @return what is wrong
     */
    static Optional<String> settle(Path config, String directory) {
        String named = System.getProperty(CONFIGURATION);
        if (named != null) {
            return exists(named)
                    ? Optional.empty()
                    : Optional.of("-D" + CONFIGURATION + "=" + named + ": there is no such file");
        }
        if (config != null) {
            Path beside = config.toAbsolutePath().resolveSibling("logback.xml");
            if (Files.exists(beside)) {
                System.setProperty(CONFIGURATION, beside.toString());
                return Optional.empty();
            }
        }
        return directory == null || directory.isEmpty()
                ? Optional.empty()
                : unwritable(Path.of(directory));
    }

    /** Searches as logback does. */
    private static boolean exists(String named) {
        return Files.exists(Path.of(named))
                || LogSettings.class.getClassLoader().getResource(named) != null
                || isUrl(named);
    }

    private static boolean isUrl(String named) {
        try {
            URI.create(named).toURL();
            return true;
        } catch (MalformedURLException | IllegalArgumentException e) {
            return false;
        }
    }

    private static Optional<String> unwritable(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            return Optional.of(
                    LogConfigurator.DIRECTORY + "=" + directory + " cannot be made: " + e);
        }
        return Files.isWritable(directory)
                ? Optional.empty()
                : Optional.of(LogConfigurator.DIRECTORY + "=" + directory + " cannot be written");
    }
}
