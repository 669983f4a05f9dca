package zabra.cli.shell;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.json.EditedLines;

/** Commands about the membership of the ensemble. */
final class ConfigCommands {
    private static final String CONFIG = "/zookeeper/config";
    private static final String SERVER = "server.";
    private static final String VERSION = "version=";

    static final List<Command> ALL =
            List.of(
                    Command.online(
                            "config",
                            "[-c] [-w] [-s]",
                            Set.of("c", "w", "s"),
                            ConfigCommands::show,
                            " -c   Print only the version and the addresses for clients",
                            " -w   Watch for changes",
                            " -s   Print znode stats additionally"),
                    Command.online(
                            "reconfig",
                            "[-s] [-v version] [[-file path] | [-members"
                                    + " serverID=host:port1:port2;port3[,...]*]] | [-add"
                                    + " serverId=host:port1:port2;port3[,...]]* [-remove"
                                    + " serverId[,...]*]",
                            Set.of("s", "v:", "file:", "members:", "add:", "remove:"),
                            ConfigCommands::change,
                            " -s   Print znode stats additionally",
                            " -v <version>   Change it only if the configuration has this version",
                            " -file <path>   The new list of servers, from a file",
                            " -members <list>   The new list of servers",
                            " -add <list>   Servers to add, or with new addresses",
                            " -remove <ids>   Servers to remove"));

    private ConfigCommands() {}

    private static void show(Request request) throws InterruptedException {
        ZabraClient client = request.client();
        Znode znode =
                (request.has("w")
                                ? client.get(CONFIG, request.connection().watcher())
                                : client.get(CONFIG))
                        .await();
        String text = text(znode);
        request.output().line(request.has("c") ? forClients(text) : text);
        print(text, znode, request);
    }

    private static void print(String text, Znode znode, Request request) {
        request.output().fact("config", text.lines().toList());
        request.printStatIfAsked(znode.stat());
    }

    private static String text(Znode znode) {
        return znode.data() == null ? "" : new String(znode.data(), StandardCharsets.UTF_8);
    }

    /** The version, and the addresses for clients behind the semicolons. */
    private static String forClients(String config) {
        String version =
                config.lines()
                        .filter(line -> line.startsWith(VERSION))
                        .map(line -> line.substring(VERSION.length()))
                        .findFirst()
                        .orElse("");
        return version
                + " "
                + config.lines()
                        .filter(line -> line.startsWith(SERVER) && line.contains(";"))
                        .map(line -> line.substring(line.indexOf(';') + 1))
                        .collect(Collectors.joining(","));
    }

    private static void change(Request request)
            throws ShellException, IOException, InterruptedException {
        Arguments arguments = request.arguments();
        String joining = servers(arguments.value("add"));
        String leaving = arguments.value("remove");
        String members = servers(arguments.value("members"));
        if (arguments.has("file")) {
            if (members != null) {
                throw new ShellException(
                        "Can't use -file and -members together (conflicting non-incremental"
                                + " modes)");
            }
            members = file(Path.of(arguments.value("file")));
        }
        if (members != null && (joining != null || leaving != null)) {
            throw new ShellException(
                    "Can't use -file or -members together with -add or -remove (mixing incremental"
                            + " and non-incremental modes is not allowed)");
        }
        if (members == null && joining == null && leaving == null) {
            throw request.command().usageException();
        }
        Znode znode =
                request.client()
                        .reconfigure(joining, leaving, members, version(arguments.value("v")))
                        .await();
        String text = text(znode);
        request.output().line("Committed new configuration:\n" + text);
        print(text, znode, request);
    }

    private static long version(String text) throws ShellException {
        try {
            return text == null ? -1 : Long.parseLong(text, 16);
        } catch (NumberFormatException e) {
            throw new ShellException("-v must be followed by a long (configuration version)");
        }
    }

    /** Each as the server wants it; the shell also takes them without the first word. */
    private static String servers(String list) {
        if (list == null) {
            return null;
        }
        return Stream.of(list.split(",", 0))
                .map(each -> each.startsWith(SERVER) ? each : SERVER + each)
                .collect(Collectors.joining(","));
    }

    /** The file has the syntax of Java's properties, as in ZooKeeper. */
    private static String file(Path path) throws ShellException, IOException {
        Properties entries = new Properties();
        try {
            entries.load(new StringReader(EditedLines.asciiText(Files.readAllBytes(path))));
        } catch (IllegalArgumentException e) {
            throw new IOException(path + ": " + e.getMessage(), e);
        }
        List<String> servers = new ArrayList<>();
        for (String key : new TreeSet<>(entries.stringPropertyNames())) {
            String name = EditedLines.strip(key);
            String entry = name + "=" + EditedLines.strip(entries.getProperty(key));
            if (entry.startsWith(SERVER)) {
                servers.add(entry);
            } else if (!name.isEmpty() && !name.startsWith("#") && !entry.startsWith(VERSION)) {
                throw new ShellException(
                        "Error processing " + path + ": '" + entry + "' is no server.N=...");
            }
        }
        return String.join(",", servers);
    }
}
