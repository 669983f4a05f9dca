package zabra.tools.dev;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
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

    /** A server's other ports lie this far above its client port, as 8181 does above 2181. */
    public static final int CONSOLE_OFFSET = 6000;

    public static final int QUORUM_OFFSET = 6350;
    public static final int ELECTION_OFFSET = 6750;

    private static final int PORT_MAX = 65535;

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
     * Chooses free ports between servers.
     *
     * @param clientPorts one for each server
     * @throws IOException where no free ports are found
     */
    public static EnsembleLayout of(Path directory, String host, List<Integer> clientPorts)
            throws IOException {
        List<Server> servers = servers(directory, clientPorts, false, new ArrayList<>(clientPorts));
        return new EnsembleLayout(directory, host, servers, List.of());
    }

    /**
     * The same, with a console for each server on the loopback address.
     *
     * @param predictable whether to prefer the ports at the offsets from the client ports
     */
    public static EnsembleLayout withConsoles(
            Path directory, String host, List<Integer> clientPorts, boolean predictable)
            throws IOException {
        List<Integer> used = new ArrayList<>(clientPorts);
        List<Integer> consoles = take(clientPorts, predictable ? CONSOLE_OFFSET : 0, used);
        return new EnsembleLayout(
                directory, host, servers(directory, clientPorts, predictable, used), consoles);
    }

    private static List<Server> servers(
            Path directory, List<Integer> clientPorts, boolean predictable, List<Integer> used)
            throws IOException {
        List<Integer> quorum = take(clientPorts, predictable ? QUORUM_OFFSET : 0, used);
        List<Integer> election = take(clientPorts, predictable ? ELECTION_OFFSET : 0, used);
        List<Server> servers = new ArrayList<>();
        for (int i = 0; i < clientPorts.size(); i++) {
            servers.add(
                    new Server(
                            i + 1,
                            directory.resolve(PREFIX + (i + 1)),
                            clientPorts.get(i),
                            quorum.get(i),
                            election.get(i)));
        }
        return servers;
    }

    /**
     * The ports at this offset, or free ones if one of them is used or taken, as with the offset 0.
     */
    private static List<Integer> take(List<Integer> clientPorts, int offset, List<Integer> used)
            throws IOException {
        List<Integer> ports = clientPorts.stream().map(port -> port + offset).toList();
        boolean free = true;
        for (int port : ports) {
            free =
                    free
                            && port <= PORT_MAX
                            && !used.contains(port)
                            && FreePorts.isFree(LOOPBACK, port);
        }
        List<Integer> taken = free ? ports : FreePorts.find(LOOPBACK, ports.size(), used);
        used.addAll(taken);
        return taken;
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
