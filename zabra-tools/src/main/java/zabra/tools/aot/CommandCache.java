package zabra.tools.aot;

import java.util.Locale;

/**
 * The two caches for commands. The JVM loads all classes of a cache at its start, so the commands
 * that scripts call most often have a small cache of their own. bin/zabra chooses by the command.
 */
public enum CommandCache {
    /** For the commands that read or change single znodes. */
    ZNODES,
    /** For all other commands. */
    COMMANDS;

    /** The first argument of the process that runs the commands of a training. */
    public static final String TRAINING = "trained-commands";

    /** The end of the file's name. */
    String ending() {
        return "_" + name().toLowerCase(Locale.ROOT) + ".aot";
    }
}
