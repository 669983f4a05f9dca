package zabra.cli.shell;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import zabra.json.JsonObject;
import zabra.protocol.Paths;
import zabra.protocol.Stat;
import zabra.tools.subtree.TreeWalk;

/**
 * The commands {@code tree}, {@code find} and {@code du}, which ZooKeeper's shell does not have.
 */
final class SubtreeCommands {
    private static final int ALL_LEVELS = Integer.MAX_VALUE;

    static final List<Command> ALL =
            List.of(
                    Command.online(
                            "tree",
                            "[-d depth] [path]",
                            Set.of("d:"),
                            SubtreeCommands::tree,
                            "Draws the znodes below path.",
                            " -d <depth>   Only so many levels"),
                    Command.online(
                            "find",
                            "[-d depth] [-name pattern] [-e] [-size bytes] [path]",
                            Set.of("d:", "name:", "e", "size:"),
                            SubtreeCommands::find,
                            "Lists the znodes of a subtree that match all options.",
                            " -d <depth>   Only so many levels",
                            " -name <pattern>   The whole name; * is any text, ? is one character",
                            " -e   Only ephemeral znodes",
                            " -size <bytes>   At least so much data"),
                    Command.online(
                            "du",
                            "[-d depth] [path]",
                            Set.of("d:"),
                            SubtreeCommands::usage,
                            "Sums up the data bytes and znodes of each subtree, the largest first.",
                            " -d <depth>   Show so many levels; the default is 1"));

    private SubtreeCommands() {}

    private static void tree(Request request) throws ShellException, InterruptedException {
        Output output = request.output();
        List<JsonObject> znodes = new ArrayList<>();
        List<String> indents = new ArrayList<>();
        walk(
                request,
                number(request, "d", 1, ALL_LEVELS),
                node -> {
                    if (output.isJson()) {
                        node.stat()
                                .ifPresent(stat ->
                                        znodes.add(
                                                new JsonObject()
                                                        .put("path", node.path())
                                                        .put("bytes", stat.dataLength())
                                                        .put("children", stat.numChildren())
                                                        .put(
                                                                "ephemeral",
                                                                stat.ephemeralOwner() != 0)));
                    } else if (node.depth() == 0) {
                        output.oneLine(node.path() + remarks(node));
                    } else {
                        indents.subList(node.depth() - 1, indents.size()).clear();
                        output.oneLine(
                                String.join("", indents)
                                        + (node.last() ? "`-- " : "|-- ")
                                        + Paths.name(node.path())
                                        + remarks(node));
                        indents.add(node.last() ? "    " : "|   ");
                    }
                });
        output.fact("znodes", znodes);
    }

    private static String remarks(TreeWalk.Found node) {
        if (node.stat().isEmpty()) {
            return "  (no permission)";
        }
        Stat stat = node.stat().get();
        StringJoiner remarks = new StringJoiner(", ", "  (", ")").setEmptyValue("");
        if (stat.dataLength() > 0) {
            remarks.add(stat.dataLength() + " B");
        }
        if (stat.ephemeralOwner() != 0) {
            remarks.add("ephemeral");
        }
        if (stat.numChildren() > 0 && node.children().isEmpty()) {
            remarks.add(stat.numChildren() + (stat.numChildren() == 1 ? " child" : " children"));
        }
        return remarks.toString();
    }

    private static void find(Request request) throws ShellException, InterruptedException {
        Pattern name = glob(request.has("name") ? request.arguments().value("name") : "*");
        int size = number(request, "size", 0, 0);
        List<String> paths = new ArrayList<>();
        walk(
                request,
                number(request, "d", 1, ALL_LEVELS),
                node -> {
                    if (name.matcher(Paths.name(node.path())).matches()
                            && node.stat().map(Stat::dataLength).orElse(0) >= size
                            && (!request.has("e")
                                    || node.stat().map(Stat::ephemeralOwner).orElse(0L) != 0)) {
                        request.output().oneLine(node.path());
                        if (request.output().isJson()) {
                            paths.add(node.path());
                        }
                    }
                });
        request.output().fact("paths", paths);
    }

    private static Pattern glob(String pattern) {
        return Pattern.compile(
                pattern.codePoints()
                        .mapToObj(letter ->
                                switch (letter) {
                                    case '*' -> ".*";
                                    case '?' -> ".";
                                    default -> Pattern.quote(Character.toString(letter));
                                })
                        .collect(Collectors.joining()),
                Pattern.DOTALL);
    }

    private static final class Sum {
        private final String path;
        private long bytes;
        private long znodes;

        Sum(String path) {
            this.path = path;
        }
    }

    private static void usage(Request request) throws ShellException, InterruptedException {
        int depth = number(request, "d", 0, 1);
        List<Sum> sums = new ArrayList<>();
        List<Sum> enclosing = new ArrayList<>();
        walk(
                request,
                ALL_LEVELS,
                node -> {
                    if (node.depth() <= depth) {
                        enclosing.subList(node.depth(), enclosing.size()).clear();
                        enclosing.add(new Sum(node.path()));
                        sums.add(enclosing.getLast());
                    }
                    for (Sum sum : enclosing) {
                        sum.bytes += node.stat().map(Stat::dataLength).orElse(0);
                        sum.znodes++;
                    }
                });
        sums.sort(
                Comparator.<Sum>comparingLong(sum -> -sum.bytes)
                        .thenComparingLong(sum -> -sum.znodes));
        Output output = request.output();
        output.line(row("BYTES", "ZNODES", "PATH"));
        sums.forEach(sum -> output.oneLine(row(sum.bytes, sum.znodes, sum.path)));
        output.fact(
                "subtrees",
                sums.stream()
                        .map(sum ->
                                new JsonObject()
                                        .put("path", sum.path)
                                        .put("bytes", sum.bytes)
                                        .put("znodes", sum.znodes))
                        .toList());
    }

    private static String row(Object bytes, Object znodes, String path) {
        return "%12s %9s  %s".formatted(bytes, znodes, path);
    }

    /** Continues after a znode that the client may not read, but the command then fails. */
    private static void walk(Request request, int depth, Consumer<TreeWalk.Found> visitor)
            throws ShellException, InterruptedException {
        if (request.arguments().count() > 1) {
            throw request.command().usageException();
        }
        String root = request.arguments().count() == 0 ? Paths.ROOT : request.path(0);
        List<String> unreadable = new ArrayList<>();
        TreeWalk.walk(
                request.client(),
                root,
                depth,
                node -> {
                    if (node.stat().isEmpty()) {
                        unreadable.add(node.path());
                    }
                    visitor.accept(node);
                });
        request.output().fact("path", root);
        request.output().fact("unreadable", unreadable);
        unreadable.forEach(
                path -> request.output().incomplete("Insufficient permission : " + path));
    }

    private static int number(Request request, String option, int least, int otherwise)
            throws ShellException {
        int number = request.arguments().number(option, otherwise);
        if (number < least) {
            throw new ShellException("-" + option + " must be at least " + least);
        }
        return number;
    }
}
