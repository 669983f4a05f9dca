package zabra.cli.launcher;

import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import zabra.server.serving.start.ProcessLog;
import zabra.storage.FileSystemDisk;
import zabra.tools.check.ServerLog;

/**
 * Chooses the destination of the server's log, before anything is logged. Logback silently ignores
 * a configuration that does not exist, and a file that it cannot write. The checks report both. A
 * server warns, and logs to standard output.
 */
public final class LogSettings {
    /** The system property that names logback's configuration: a file, resource or URL. */
    static final String CONFIGURATION = "logback.configurationFile";

    private LogSettings() {}

    /**
     * Takes the configuration that was named; else {@code logback.xml} beside the server's own
     * configuration; else that of this program, which writes into {@value
     * LogConfigurator#DIRECTORY}, too.
     *
     * @param config the server's configuration file; null if there is none
     * @return what is wrong
     */
    static Optional<String> settle(Path config) {
        String given = System.getProperty(CONFIGURATION);
        ProcessLog.register(() -> check(config, given));
        String named = chosen(config, given);
        if (named == null) {
            return Optional.empty();
        }
        System.setProperty(CONFIGURATION, named);
        return find(named).isPresent() ? Optional.empty() : missing(named);
    }

    /** What would keep a server with this configuration file from logging. It changes nothing. */
    public static Optional<String> check(Path config) {
        return check(config, System.getProperty(CONFIGURATION));
    }

    private static Optional<String> check(Path config, String given) {
        String named = chosen(config, given);
        if (named != null) {
            return find(named).map(LogbackFile::problem).orElseGet(() -> missing(named));
        }
        String directory = System.getenv(LogConfigurator.DIRECTORY);
        return isSet(directory) ? denied(Path.of(directory)) : Optional.empty();
    }

    /** How {@code zkServer.sh start} would let a server with this configuration file log. */
    public static ServerLog describe(Path config) {
        Map<String, String> environment = System.getenv();
        String directory = environment.get(LogConfigurator.DIRECTORY);
        Optional<String> own =
                Optional.ofNullable(chosen(config, System.getProperty(CONFIGURATION)));
        return new ServerLog(
                Path.of(
                        isSet(directory)
                                ? directory
                                : environment.getOrDefault("ZABRA_DEFAULT_LOG_DIR", "logs")),
                environment.getOrDefault("ZOO_LOG_FILE", LogConfigurator.DEFAULT_FILE),
                environment.containsKey("ZABRA_CONSOLE_LEVEL"),
                own,
                own.flatMap(LogSettings::find).map(LogbackFile::loggers).orElse(List.of()));
    }

    private static boolean isSet(String directory) {
        return directory != null && !directory.isEmpty();
    }

    /** The user's configuration of logback; null for none. */
    private static String chosen(Path config, String given) {
        if (given != null) {
            return given;
        }
        Path beside = config == null ? null : config.toAbsolutePath().resolveSibling("logback.xml");
        return beside != null && Files.exists(beside) ? beside.toString() : null;
    }

    private static Optional<String> missing(String named) {
        return Optional.of("-D" + CONFIGURATION + "=" + named + ": there is no such file");
    }

    /** Searches as logback does. */
    private static Optional<URL> find(String named) {
        try {
            return Optional.of(
                    (Files.exists(Path.of(named)) ? Path.of(named).toUri() : URI.create(named))
                            .toURL());
        } catch (MalformedURLException | IllegalArgumentException e) {
            return Optional.ofNullable(LogSettings.class.getClassLoader().getResource(named));
        }
    }

    private static Optional<String> denied(Path directory) {
        return FileSystemDisk.isWritableOrCreatable(directory)
                ? Optional.empty()
                : Optional.of(LogConfigurator.DIRECTORY + "=" + directory + " cannot be written");
    }
}
