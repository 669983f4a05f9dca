package zabra.server.telemetry.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;
import zabra.server.run.Loggers;

/**
 * Reads and changes logback's levels when an operator asks. A restart forgets changes. Any thread.
 */
public final class LogLevels {
    private static final org.slf4j.Logger LOG = Loggers.of(LogLevels.class);

    /** Makes a logger inherit its parent's level again. */
    private static final String INHERITED = "DEFAULT";

    private LogLevels() {}

    /** An application that embeds the server may not have logback. */
    private static boolean isLogback() {
        return LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.");
    }

    private static LoggerContext context() {
        if (!isLogback()) {
            throw new IllegalArgumentException(
                    "levels can only be changed where logback writes logs");
        }
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }

    /** Loggers that have a level of their own, with these levels. */
    public static Map<String, String> own() {
        Map<String, String> levels = new TreeMap<>();
        for (Logger logger : isLogback() ? context().getLoggerList() : List.<Logger>of()) {
            if (logger.getLevel() != null) {
                levels.put(logger.getName(), logger.getLevel().toString());
            }
        }
        return levels;
    }

    /** The level in force; empty for a logger that is not there. */
    public static String effective(String name) {
        Logger logger = context().exists(name);
        return logger == null ? "" : logger.getEffectiveLevel().toString();
    }

    /**
     * Sets a logger's level.
     *
     * @param name a class, a package, or {@code ROOT}
     * @param level {@code ERROR}, {@code WARN}, {@code INFO}, {@code DEBUG}, {@code TRACE}, {@code
     *     OFF}, or {@code DEFAULT} for that of the package above
     * @param who the caller, for the log
     * @throws IllegalArgumentException with what is wrong
     */
    public static void set(String name, String level, String who) {
        Logger logger = context().exists(name);
        if (logger == null) {
            throw new IllegalArgumentException(
                    "there is no logger "
                            + name
                            + "; name a class or a package, zabra.peer for"
                            + " one, or ROOT");
        }
        boolean inherited = INHERITED.equalsIgnoreCase(level);
        Level wanted = inherited ? null : Level.toLevel(level, null);
        if (wanted == null && (!inherited || name.equals(org.slf4j.Logger.ROOT_LOGGER_NAME))) {
            throw new IllegalArgumentException(
                    "there is no level "
                            + level
                            + "; it is one of ERROR, WARN, INFO, DEBUG, TRACE,"
                            + " OFF, and but for ROOT also DEFAULT");
        }
        logger.setLevel(wanted);
        LOG.info("{} logs at {} now, as {} asked", name, logger.getEffectiveLevel(), who);
    }
}
