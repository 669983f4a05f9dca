package zabra.cli.shell;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import zabra.client.Children;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.protocol.Stat;
import zabra.tools.subtree.LongChildList;
import zabra.tools.subtree.TreeWalk;

/** Commands that look at znodes. */
final class ReadCommands {
    /** What is printed for a znode that was created without data. */
    private static final byte[] NOTHING = "null".getBytes(StandardCharsets.UTF_8);

    static final List<Command> ALL =
            List.of(
                    Command.online(
                            "get",
                            "[-s] [-w] [-b] [-x] path",
                            Set.of("s", "w", "b", "x", "o:"),
                            ReadCommands::get,
                            " -b   Output data in base64 format",
                            " -s   Print znode stats additionally",
                            " -w   Watch for changes on the znode",
                            " -x   Output data in hexdump format",
                            " -o <file>   Write the data to a file"),
                    Command.online(
                            "getAllChildrenNumber",
                            "path",
                            Set.of(),
                            ReadCommands::count,
                            "Counts all znodes below path."),
                    Command.online(
                            "getEphemerals",
                            "path",
                            Set.of(),
                            ReadCommands::ephemerals,
                            "Lists the ephemeral znodes of this session below path."),
                    Command.online(
                            "ls",
                            "[-s] [-w] [-R] path",
                            Set.of("s", "w", "R"),
                            ReadCommands::list,
                            " -s   Print znode stats additionally",
                            " -w   Watch for changes of the children",
                            " -R   List all znodes below path, one per line"),
                    Command.online(
                            "stat",
                            "[-w] path",
                            Set.of("w"),
                            ReadCommands::stat,
                            " -w   Watch for changes on the znode"));

    private ReadCommands() {}

    private static void get(Request request)
            throws ShellException, IOException, InterruptedException {
        boolean legacy = isLegacy(request, "get path [watch]", "get [-s] [-w] path");
        String path = request.path(0);
        ZabraClient client = request.client();
        Znode znode =
                (request.has("w") || legacy
                                ? client.get(path, request.connection().watcher())
                                : client.get(path))
                        .await();
        Output output = request.output();
        output.fact("path", path);
        byte[] data = znode.data() == null ? NOTHING : znode.data();
        if (request.has("o")) {
            Files.write(
                    Path.of(request.arguments().value("o")),
                    znode.data() == null ? new byte[0] : znode.data());
            output.fact("file", request.arguments().value("o"));
        } else if (request.has("x")) {
            HexTable.of(data).forEach(output::line);
        } else if (request.has("b")) {
            output.line(Base64.getEncoder().encodeToString(data));
        } else {
            output.line(new String(data, StandardCharsets.UTF_8));
        }
        if (!request.has("o")) {
            report(znode.data(), request.has("b") || request.has("x"), output);
        }
        request.printStatIfAsked(znode.stat());
    }

    /** As text where it is some, and as base64 otherwise. */
    private static void report(byte[] data, boolean coded, Output output) {
        if (data == null) {
            output.fact("data", null);
            return;
        }
        try {
            if (!coded) {
                var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(data));
                output.fact("data", text.toString());
                return;
            }
        } catch (CharacterCodingException e) {
            // Below.
        }
        output.fact("base64", Base64.getEncoder().encodeToString(data));
    }

    /** Old versions had a second word for {@code -w}; any word. */
    private static boolean isLegacy(Request request, String old, String now) {
        boolean legacy = request.arguments().count() > 1;
        if (legacy) {
            request.output()
                    .note("'" + old + "' has been deprecated. Please use '" + now + "' instead.");
        }
        return legacy;
    }

    private static void list(Request request) throws ShellException, InterruptedException {
        boolean legacy = isLegacy(request, "ls path [watch]", "ls [-w] path");
        String path = request.path(0);
        ZabraClient client = request.client();
        Output output = request.output();
        output.fact("path", path);
        if (request.has("R")) {
            List<String> paths = new ArrayList<>();
            TreeWalk.visit(
                    client,
                    path,
                    each -> {
                        output.line(each);
                        if (output.isJson()) {
                            paths.add(each);
                        }
                    });
            output.fact("paths", paths);
            return;
        }
        Children children =
                request.has("w") || legacy
                        ? client.children(path, request.connection().watcher()).await()
                        : LongChildList.read(client, path);
        List<String> names = children.names().stream().sorted().toList();
        output.line(names.toString());
        output.fact("children", names);
        request.printStatIfAsked(children.stat());
    }

    private static void stat(Request request) throws ShellException, InterruptedException {
        boolean legacy = isLegacy(request, "stat path [watch]", "stat [-w] path");
        String path = request.path(0);
        ZabraClient client = request.client();
        Stat stat =
                (request.has("w") || legacy
                                ? client.exists(path, request.connection().watcher())
                                : client.exists(path))
                        .await()
                        .orElseThrow(() -> ShellException.noNode(path));
        request.output().fact("path", path);
        StatText.print(stat, request.output());
    }

    private static void count(Request request) throws ShellException, InterruptedException {
        String path = request.path(0);
        int count = request.client().countBelow(path).await();
        request.output().line(Integer.toString(count));
        request.output().fact("path", path);
        request.output().fact("count", count);
    }

    private static void ephemerals(Request request) throws ShellException, InterruptedException {
        String prefix = request.arguments().count() == 0 ? "/" : request.path(0);
        List<String> paths = request.client().ephemerals(prefix).await().stream().sorted().toList();
        request.output().line(paths.toString());
        request.output().fact("ephemerals", paths);
    }
}
