package zabra.tools.dev;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import zabra.storage.DurableFiles;

/**
 * The directories, ports and configuration files of a local ensemble.
 *
 * @param directory holds {@code server-1}, {@code server-2}, …
 * @param host where clients connect
 * @param servers in the order of their numbers, which begin at 1
 * @param consolePorts one for each server, or none
 */
public record EnsembleLayout(
        Path directory, String host, List<Server> servers, List<Integer> consolePorts) {
    private static final String PREFIX = "server-";

    /** Quorum and election ports always use the loopback address. */
    private static final String LOOPBACK = "127.0.0.1";

    /**
     * One server.
     *
     * @param sid its number
     * @param directory its own
     */
    public record Server(
            int sid, Path directory, int clientPort, int quorumPort, int electionPort) {
        public Path config() {
            return directory.resolve("zoo.cfg");
        }

        Path data() {
            return directory.resolve("data");
        }

        Path log() {
            return directory.resolve("server.log");
        }
    }

    public EnsembleLayout {
        servers = List.copyOf(servers);
        consolePorts = List.copyOf(consolePorts);
    }

    /**
     * Chooses ports between servers.
     *
     * @param clientPorts one for each server
     * @throws IOException where no free ports are found
     */
    public static EnsembleLayout of(Path directory, String host, List<Integer> clientPorts)
            throws IOException {
        List<Integer> ports = FreePorts.find(LOOPBACK, 2 * clientPorts.size(), clientPorts);
        List<Server> servers = new ArrayList<>();
        for (int i = 0; i < clientPorts.size(); i++) {
            servers.add(
                    new Server(
                            i + 1,
                            directory.resolve(PREFIX + (i + 1)),
                            clientPorts.get(i),
                            ports.get(2 * i),
                            ports.get(2 * i + 1)));
        }
        return new EnsembleLayout(directory, host, servers, List.of());
    }

    /**
     * Adds a console to each server, on the loopback address.
     *
     * @param first the port of the first one; free ports are used if it is 0, or if a port is taken
     */
    public EnsembleLayout withConsoles(int first) throws IOException {
        List<Integer> used =
                servers.stream()
                        .flatMap(each ->
                                Stream.of(
                                        each.clientPort(), each.quorumPort(), each.electionPort()))
                        .toList();
        List<Integer> ports = IntStream.range(first, first + servers.size()).boxed().toList();
        boolean free = first > 0;
        for (int port : ports) {
            free = free && !used.contains(port) && FreePorts.isFree(LOOPBACK, port);
        }
        return new EnsembleLayout(
                directory,
                host,
                servers,
                free ? ports : FreePorts.find(LOOPBACK, servers.size(), used));
    }

    /** The URL of a server's console. */
    public String consoleUrl(Server server) {
        return "http://" + LOOPBACK + ":" + consolePorts.get(server.sid() - 1) + "/";
    }

    /** How many servers keep their data in a directory already; 0 where none does. */
    public static int serversIn(Path directory) {
        int count = 0;
        while (Files.exists(directory.resolve(PREFIX + (count + 1)).resolve("zoo.cfg"))) {
            count++;
        }
        return count;
    }

    /** Writes each server's zoo.cfg and myid. Existing data stays. */
    public void write() throws IOException {
        for (Server server : servers) {
            Files.createDirectories(server.data());
            replace(server.data().resolve("myid"), server.sid() + "\n");
            replace(server.config(), config(server));
        }
    }

    private static void replace(Path file, String text) throws IOException {
        DurableFiles.replace(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    private String config(Server server) {
        StringBuilder text = new StringBuilder("# Written by zabra dev at each start.\n");
        text.append("dataDir=").append(escaped(server.data())).append('\n');
        text.append("tickTime=2000\ninitLimit=10\nsyncLimit=5\n");
        text.append("preAllocSize=1024\nautopurge.purgeInterval=1\nmaxClientCnxns=0\n");
        text.append("4lw.commands.whitelist=*\nadmin.enableServer=false\n");
        text.append("status.accept=backup-none,tree-open,tls-off,join-open,reconfig-off,");
        text.append("ensemble-zone-unknown,server-alone,capacity-disk\n");
        text.append("load.administrators=ip:127.0.0.0/8;ip:::1\n");
        if (!consolePorts.isEmpty()) {
            text.append("console.port=").append(consolePorts.get(server.sid() - 1));
            text.append("\nconsole.write=true\nconsole.ipIdentity=true\nconsole.links=");
            text.append(
                    servers.stream()
                            .map(each -> each.sid() + "=" + consoleUrl(each))
                            .collect(Collectors.joining(",", "", "\n")));
        }
        if (servers.size() == 1) {
            text.append("clientPort=").append(server.clientPort()).append('\n');
            text.append("clientPortAddress=").append(host).append('\n');
            return text.toString();
        }
        for (Server each : servers) {
            text.append("server.").append(each.sid()).append('=').append(LOOPBACK);
            text.append(':').append(each.quorumPort()).append(':').append(each.electionPort());
            text.append(":participant;").append(hostText()).append(':');
            text.append(each.clientPort()).append('\n');
        }
        return text.toString();
    }

    private static String escaped(Path path) {
        return path.toString().replace("\\", "\\\\");
    }

    private String hostText() {
        return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }

    /** {@code host:port} of a server, as a client on this machine writes it. */
    public String address(Server server) {
        boolean everywhere = host.equals("0.0.0.0") || host.equals("::");
        return (everywhere ? "localhost" : hostText()) + ":" + server.clientPort();
    }

    /** The addresses of all servers, as a client takes them. */
    public String connectString() {
        return String.join(",", servers.stream().map(this::address).toList());
    }
}
