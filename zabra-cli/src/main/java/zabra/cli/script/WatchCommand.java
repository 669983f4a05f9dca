package zabra.cli.script;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.admin.export.NodeJson;
import zabra.cli.client.Connections;
import zabra.cli.terminal.ShutdownHook;
import zabra.client.Znode;
import zabra.json.JsonObject;
import zabra.protocol.Printable;
import zabra.tools.script.ChangeCommand;
import zabra.tools.script.ChangeFeed;
import zabra.tools.script.FailedChanges;
import zabra.tools.script.UserCommand;
import zabra.tools.script.WatchLine;
import zabra.tools.script.WatchLine.Change;

/** Prints the changes of a znode or a subtree. */
@Command(
        name = "watch",
        customSynopsis = "zabra watch [OPTIONS] PATH [-- COMMAND...]",
        description = {
            "Prints each change of a znode or a subtree.",
            "",
            "The znode need not exist. The watch survives a failover and an expired session. It may"
                    + " skip values, and then prints a line that begins with \"missed\". The last"
                    + " value of a znode always gets a line, as soon as you may read the znode."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the first change with --once, or the reader of the output has ended",
            "N:the command's own code with --once, or 128 plus the number of a signal",
            "1:no server answered at the start, or a server refused the watch",
            "2:wrong arguments",
            "126:the command cannot be run",
            "127:the command was not found"
        },
        footer = {
            "",
            "Examples:",
            "  zabra watch /config --recursive",
            "  zabra watch /ready --initial --once",
            "  zabra watch /config/proxy --initial -- ./reload-proxy.sh"
        })
public final class WatchCommand extends ScriptCommand {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    /** How often an idle watch looks for its reader, and for a command that must run again. */
    private static final Duration IDLE_CHECK = Duration.ofMillis(250);

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description =
                    "A program and its arguments, after --. It runs for each change, with the data"
                            + " as its input, and with ZABRA_WATCH_EVENT, ZABRA_WATCH_PATH and"
                            + " ZABRA_WATCH_BYTES. After a failure it runs again.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = {"-R", "--recursive"},
            description = "Also watch all znodes below it.")
    private boolean recursive;

    @Option(
            names = "--initial",
            description = "Also report the znodes that exist at the start, like a change.")
    private boolean initial;

    @Option(names = "--once", description = "End after the first change.")
    private boolean once;

    @Override
    protected int run() throws IOException, InterruptedException {
        Optional<ChangeCommand> command = userCommand(words).map(ChangeCommand::new);
        ChangeFeed feed = new ChangeFeed(initial);
        try (var _ = new ShutdownHook(() -> command.ifPresent(ChangeCommand::terminate))) {
            return new Connections(connection)
                    .runLasting(
                            SESSION_TIMEOUT,
                            Duration.ZERO,
                            feed,
                            client -> {
                                feed.start(client, path, recursive);
                                return follow(feed, command);
                            });
        } catch (UserCommand.StartException e) {
            return fail(e);
        }
    }

    private int follow(ChangeFeed feed, Optional<ChangeCommand> command)
            throws IOException, InterruptedException {
        FailedChanges failed = new FailedChanges(report::warn);
        while (true) {
            Change change = failed.due(System.nanoTime());
            if (change == null) {
                WatchLine line = feed.poll(IDLE_CHECK);
                if (line != null) {
                    print(line);
                }
                // checkError also flushes the line.
                if (line == null ? OutputReader.hasEnded() : report.out().checkError()) {
                    return 0;
                }
                change = line instanceof Change next ? next : null;
            }
            if (change != null) {
                int code = command.isEmpty() ? 0 : run(command.get(), change);
                if (once) {
                    return code;
                }
                failed.onExit(change, code, System.nanoTime());
            }
        }
    }

    private int run(ChangeCommand command, Change change) throws IOException, InterruptedException {
        Charset locale = Charset.forName(System.getProperty("native.encoding"));
        if (!locale.newEncoder().canEncode(change.path())) {
            report.warn(
                    "ZABRA_WATCH_PATH has ? for characters that "
                            + locale
                            + " lacks. For UTF-8, set LC_ALL=C.UTF-8.");
        }
        return command.run(change);
    }

    private void print(WatchLine line) {
        switch (line) {
            case WatchLine.Ready() -> report.note("Watching " + Printable.line(path));
            case WatchLine.Disconnected(String reason) ->
                    report.warn("the connection is lost, so changes come later: " + reason);
            case WatchLine.Gap(String reason) -> printGap(path, reason);
            case WatchLine.Unreadable(String znode) ->
                    printGap(znode, "you may not read the znode");
            case Change change -> {
                long count = change.skipped();
                if (count > 0) {
                    report.result(
                            () -> missed(change.path()).put("count", count),
                            () ->
                                    "missed %s %d %s"
                                            .formatted(
                                                    Printable.line(change.path()),
                                                    count,
                                                    count == 1 ? "change" : "changes"));
                }
                report.result(() -> json(change), () -> text(change));
            }
        }
    }

    private void printGap(String znode, String reason) {
        report.result(
                () -> missed(znode).put("reason", reason),
                () -> "missed " + Printable.line(znode) + " perhaps changes: " + reason);
    }

    private static JsonObject missed(String path) {
        return new JsonObject().put("event", "missed").put("path", path);
    }

    private static JsonObject json(Change change) {
        JsonObject json =
                new JsonObject().put("event", change.event().word()).put("path", change.path());
        Znode znode = change.znode();
        if (znode != null) {
            NodeJson.putData(json, znode.data());
            json.put("version", znode.stat().version())
                    .put("zxid", "0x" + Long.toHexString(znode.stat().mzxid()))
                    .put("time", znode.stat().mtime());
        }
        return json;
    }

    /** Escapes line breaks also in a pipe, so that no value can pose as a further line. */
    private static String text(Change change) {
        Znode znode = change.znode();
        byte[] data = znode == null ? null : znode.data();
        return Printable.line(
                change.event().word()
                        + " "
                        + change.path()
                        + (data == null || data.length == 0
                                ? ""
                                : " " + new String(data, StandardCharsets.UTF_8)));
    }
}
