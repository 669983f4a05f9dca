package zabra.cli.shell;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.client.Children;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.tools.subtree.TreeWalk;

/** Commands about quotas, which are znodes below {@code /zookeeper/quota}. */
final class QuotaCommands {
    private static final String QUOTA = "/zookeeper/quota";
    private static final String LIMITS = "/zookeeper_limits";
    private static final String STATS = "/zookeeper_stats";
    private static final Pattern ENTRY = Pattern.compile("(\\w+)=(-?\\d+)");
    private static final String COUNT = "count";
    private static final String BYTES = "bytes";

    /** The entry of a quota's text that each option is about. */
    private static final Map<String, String> ENTRIES = new LinkedHashMap<>();

    static {
        ENTRIES.put("n", COUNT);
        ENTRIES.put("b", BYTES);
        ENTRIES.put("N", "countHardLimit");
        ENTRIES.put("B", "byteHardLimit");
    }

    static final List<Command> ALL =
            List.of(
                    Command.online(
                            "delquota",
                            "[-n|-b|-N|-B] path",
                            ENTRIES.keySet(),
                            QuotaCommands::delete,
                            "Removes one limit, or all limits without an option."),
                    Command.online(
                            "listquota",
                            "path",
                            Set.of(),
                            QuotaCommands::list,
                            "Shows the limits of a znode, and its present use."),
                    Command.online(
                            "setquota",
                            "-n|-b|-N|-B val path",
                            Set.of("n:", "b:", "N:", "B:"),
                            QuotaCommands::set,
                            " -n <val>   Soft limit of the number of znodes, including path itself",
                            " -b <val>   Soft limit of their data in bytes",
                            " -N <val>   Hard limit of the number of znodes",
                            " -B <val>   Hard limit of their data in bytes"));

    private QuotaCommands() {}

    /** The one option that was given; null where none was. */
    private static String option(Request request) throws ShellException {
        String found = null;
        for (String option : ENTRIES.keySet()) {
            if (request.has(option)) {
                if (found != null) {
                    throw new ShellException(
                            "The option '"
                                    + option
                                    + "' was specified but an option from this group has already"
                                    + " been selected: '"
                                    + found
                                    + "'");
                }
                found = option;
            }
        }
        return found;
    }

    private static void set(Request request) throws ShellException, InterruptedException {
        String option = option(request);
        if (option == null) {
            throw new ShellException(
                    "Missing required option: [-n num soft quota, -b bytes soft quota, -N num hard"
                            + " quota, -B bytes hard quota]");
        }
        String path = request.path(0);
        long value = value(request, option);
        boolean counts = option.equalsIgnoreCase("n");
        if (value < (counts ? 1 : 0)) {
            request.output()
                    .note(
                            counts
                                    ? "the num quota must be greater than zero"
                                    : "the bytes quota must be greater than or equal to zero");
            return;
        }
        if (path.startsWith(QUOTA)) {
            request.output().note("cannot set a quota under the path: " + QUOTA);
            return;
        }
        PathRule.check(QUOTA + path);
        ZabraClient client = request.client();
        if (client.exists(path).await().isEmpty()) {
            throw new ShellException(path + " does not exist.");
        }
        checkNeighbours(client, path);
        Map<String, Long> limits = read(client, path, LIMITS);
        if (limits == null) {
            limits = new LinkedHashMap<>();
            create(client, path);
        }
        limits.put(ENTRIES.get(option), value);
        write(client, path, limits);
        warn(limits, read(client, path, STATS), request.output());
        request.output().fact("path", path);
        request.output().fact("limits", limits);
    }

    private static long value(Request request, String option) throws ShellException {
        String text = request.arguments().value(option);
        try {
            return option.equalsIgnoreCase("n") ? Integer.parseInt(text) : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ShellException("NumberFormatException happens when parsing the option value");
        }
    }

    /** Only one quota counts for a znode, so there is none above or below another. */
    private static void checkNeighbours(ZabraClient client, String path)
            throws ShellException, InterruptedException {
        for (String above = path; !above.equals(Paths.ROOT); ) {
            above = Paths.parent(above);
            if (!above.equals(Paths.ROOT)
                    && client.exists(QUOTA + above + LIMITS).await().isPresent()) {
                throw new ShellException(path + " has a parent " + above + " which has a quota");
            }
        }
        if (client.exists(QUOTA + path).await().isEmpty()) {
            return;
        }
        for (String below : TreeWalk.list(client, QUOTA + path)) {
            if (below.endsWith(LIMITS) && !below.equals(QUOTA + path + LIMITS)) {
                String child = below.substring(QUOTA.length(), below.length() - LIMITS.length());
                throw new ShellException(path + " has a child " + child + " which has a quota");
            }
        }
    }

    private static void create(ZabraClient client, String path) throws InterruptedException {
        String above = QUOTA;
        for (String name : path.substring(1).split("/", 0)) {
            above += "/" + name;
            createOne(client, above, null);
        }
        createOne(client, above + LIMITS, text(Map.of()));
        createOne(client, above + STATS, "count=0,bytes=0".getBytes(StandardCharsets.UTF_8));
    }

    private static void createOne(ZabraClient client, String path, byte[] data)
            throws InterruptedException {
        try {
            client.create(path, data).await();
        } catch (ClientException e) {
            if (e.code() != ErrorCode.NODEEXISTS) {
                throw e;
            }
        }
    }

    private static void write(ZabraClient client, String path, Map<String, Long> limits)
            throws InterruptedException {
        client.set(QUOTA + path + LIMITS, text(limits), ZabraClient.ANY_VERSION).await();
    }

    private static byte[] text(Map<String, Long> limits) {
        return String.format(
                        "count=%d,bytes=%d=;byteHardLimit=%d;countHardLimit=%d",
                        limits.getOrDefault(COUNT, -1L),
                        limits.getOrDefault(BYTES, -1L),
                        limits.getOrDefault("byteHardLimit", -1L),
                        limits.getOrDefault("countHardLimit", -1L))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The entries of a quota's znode; null where there is none. */
    private static Map<String, Long> read(ZabraClient client, String path, String which)
            throws InterruptedException {
        try {
            byte[] data = client.get(QUOTA + path + which).await().data();
            String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
            Map<String, Long> entries = new LinkedHashMap<>();
            Matcher entry = ENTRY.matcher(text);
            while (entry.find()) {
                entries.put(entry.group(1), Long.valueOf(entry.group(2)));
            }
            return entries;
        } catch (ClientException e) {
            // The quota of the root would have an invalid path.
            if (e.code() == ErrorCode.NONODE || e.code() == ErrorCode.BADARGUMENTS) {
                return null;
            }
            throw e;
        }
    }

    private static void warn(Map<String, Long> limits, Map<String, Long> usage, Output output) {
        if (usage == null) {
            return;
        }
        warn(COUNT, "countHardLimit", limits, usage, output);
        warn(BYTES, "byteHardLimit", limits, usage, output);
    }

    private static void warn(
            String what,
            String hard,
            Map<String, Long> limits,
            Map<String, Long> usage,
            Output output) {
        long used = usage.getOrDefault(what, 0L);
        if (isExceeded(limits.get(what), used) || isExceeded(limits.get(hard), used)) {
            output.line(
                    "[Warning]: the "
                            + what
                            + " quota you create is less than the existing "
                            + what
                            + ":"
                            + used);
        }
    }

    private static boolean isExceeded(Long limit, long used) {
        return limit != null && limit >= 0 && limit < used;
    }

    private static void list(Request request) throws ShellException, InterruptedException {
        String path = request.word(0);
        String znode = QUOTA + path + LIMITS;
        request.output().note("absolute path is " + znode);
        PathRule.check(znode);
        request.output().fact("path", path);
        ZabraClient client = request.client();
        Map<String, Long> limits = read(client, path, LIMITS);
        if (limits == null) {
            request.output().note("quota for " + path + " does not exist.");
            request.output().fact("limits", null);
            return;
        }
        Map<String, Long> usage = read(client, path, STATS);
        request.output()
                .line(
                        "Output quota for "
                                + path
                                + " "
                                + new String(text(limits), StandardCharsets.UTF_8));
        request.output().fact("limits", limits);
        if (usage != null) {
            request.output()
                    .line(
                            "Output stat for "
                                    + path
                                    + " count="
                                    + usage.get(COUNT)
                                    + ",bytes="
                                    + usage.get(BYTES));
            request.output().fact("usage", usage);
        }
    }

    private static void delete(Request request) throws ShellException, InterruptedException {
        String option = option(request);
        String path = request.path(0);
        ZabraClient client = request.client();
        Map<String, Long> limits = read(client, path, LIMITS);
        request.output().fact("path", path);
        if (limits == null) {
            request.output().line("Quota does not exist for " + path);
        } else if (option != null) {
            limits.put(ENTRIES.get(option), -1L);
            write(client, path, limits);
        } else {
            client.delete(QUOTA + path + LIMITS, ZabraClient.ANY_VERSION).await();
            client.delete(QUOTA + path + STATS, ZabraClient.ANY_VERSION).await();
            trim(client, QUOTA + path);
        }
    }

    /** Deletes the znode and those above it, as long as they have no children. */
    private static void trim(ZabraClient client, String path) throws InterruptedException {
        String znode = path;
        while (!znode.equals(QUOTA)) {
            Children children = client.children(znode).await();
            if (!children.names().isEmpty()) {
                return;
            }
            client.delete(znode, ZabraClient.ANY_VERSION).await();
            znode = Paths.parent(znode);
        }
    }
}
