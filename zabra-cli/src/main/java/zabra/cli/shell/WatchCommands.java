package zabra.cli.shell;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import zabra.client.WatchKind;
import zabra.client.WatchMode;

/** Commands about watches. */
final class WatchCommands {
    static final List<Command> ALL =
            List.of(
                    Command.online(
                            "addWatch",
                            "[-m mode] path # optional mode is one of [PERSISTENT,"
                                    + " PERSISTENT_RECURSIVE] - default is PERSISTENT",
                            Set.of("m:"),
                            WatchCommands::add,
                            "Prints each change of a znode, and with PERSISTENT_RECURSIVE of all"
                                    + " below it."),
                    Command.local(
                            "printwatches",
                            "on|off",
                            WatchCommands::print,
                            "Switches the output of events on or off."),
                    Command.online(
                            "removewatches",
                            "path [-c|-d|-a] [-l]",
                            Set.of("c", "d", "p", "r", "a", "l"),
                            WatchCommands::remove,
                            " -c   Watches of the children",
                            " -d   Watches of the data",
                            " -p   Persistent watches",
                            " -r   Persistent recursive watches",
                            " -a   All watches (default)"));

    private WatchCommands() {}

    private static void add(Request request) throws ShellException, InterruptedException {
        String path = request.path(0);
        WatchMode mode = WatchMode.PERSISTENT;
        if (request.has("m")) {
            try {
                mode = WatchMode.valueOf(request.arguments().value("m").toUpperCase(Locale.ROOT));
            } catch (IllegalArgumentException e) {
                throw request.command().usageException();
            }
        }
        request.client().addWatch(path, mode, request.connection().watcher()).await();
        request.output().fact("path", path);
        request.output().fact("mode", mode);
    }

    private static void print(Request request) {
        Connection connection = request.connection();
        if (request.arguments().count() == 0) {
            request.output().line("printwatches is " + (connection.isTelling() ? "on" : "off"));
        } else {
            connection.tellEvents(request.arguments().word(0).equals("on"));
        }
        request.output().fact("printwatches", connection.isTelling());
    }

    private static void remove(Request request) throws ShellException, InterruptedException {
        String path = request.path(0);
        WatchKind kind = WatchKind.ANY;
        if (request.has("c")) {
            kind = WatchKind.CHILDREN;
        } else if (request.has("d")) {
            kind = WatchKind.DATA;
        } else if (request.has("p")) {
            kind = WatchKind.PERSISTENT;
        } else if (request.has("r")) {
            kind = WatchKind.PERSISTENT_RECURSIVE;
        }
        Set<WatchKind> removed = request.client().removeWatches(path, kind).await();
        request.connection().onRemoved(removed, path);
        request.output().fact("path", path);
        request.output().fact("removed", List.copyOf(removed));
    }
}
