package zabra.server.views.admin;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The admin commands and their aliases, in the order in which they are listed. */
enum AdminCommand {
    CONFIGURATION("conf config"),
    CONNECTION_STAT_RESET("crst"),
    CONNECTIONS("cons"),
    DIRS,
    DUMP,
    ENVIRONMENT("env envi"),
    GET_TRACE_MASK("gtmk"),
    HASH,
    INITIAL_CONFIGURATION("icfg"),
    IS_READ_ONLY("isro"),
    LAST_SNAPSHOT("lsnp"),
    LEADER("lead"),
    LOG_LEVELS,
    MONITOR("mntr"),
    OBSERVER_CONNECTION_STAT_RESET("orst"),
    OBSERVERS("obsr"),
    RESTORE("rest"),
    RUOK,
    SERVER_STATS("srvr"),
    SET_LOG_LEVEL,
    SET_TRACE_MASK("stmk"),
    SHED_CONNECTIONS("shed"),
    SNAPSHOT("snap"),
    SPREAD_CLIENTS,
    STAT_RESET("srst"),
    STATS("stat"),
    SYSTEM_PROPERTIES("sysp"),
    VOTING_VIEW,
    WATCH_SUMMARY("wchs"),
    WATCHES("wchc"),
    WATCHES_BY_PATH("wchp"),
    ZABSTATE;

    private static final Map<String, AdminCommand> BY_NAME = new HashMap<>();

    static {
        for (AdminCommand command : values()) {
            for (String name : (command.text() + " " + command.aliases).trim().split(" ", -1)) {
                BY_NAME.put(name, command);
            }
        }
    }

    /** Separated by spaces. */
    private final String aliases;

    AdminCommand() {
        this("");
    }

    AdminCommand(String aliases) {
        this.aliases = aliases;
    }

    /** The command with this name or alias; null for none. */
    static AdminCommand of(String name) {
        return BY_NAME.get(name);
    }

    /** The name shown in answers. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether it needs authorization: it changes or exports state. */
    boolean needsName() {
        return switch (this) {
            case CONNECTION_STAT_RESET, OBSERVER_CONNECTION_STAT_RESET, STAT_RESET -> true;
            case RESTORE,
                    SHED_CONNECTIONS,
                    SNAPSHOT,
                    SET_LOG_LEVEL,
                    SET_TRACE_MASK,
                    SPREAD_CLIENTS ->
                    true;
            default -> false;
        };
    }

    /** Whether it works while the server is not serving clients. */
    boolean worksWhenNotServing() {
        return switch (this) {
            case ENVIRONMENT, GET_TRACE_MASK, SET_TRACE_MASK, MONITOR, SYSTEM_PROPERTIES -> true;
            // Operators need these to diagnose an outage.
            case CONFIGURATION, DIRS, INITIAL_CONFIGURATION, RUOK, VOTING_VIEW, ZABSTATE -> true;
            case LOG_LEVELS, SET_LOG_LEVEL -> true;
            default -> false;
        };
    }
}
