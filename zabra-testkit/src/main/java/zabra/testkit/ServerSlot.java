package zabra.testkit;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import zabra.client.FourLetterWord;
import zabra.protocol.WordAnswer;

/**
 * The files, relays and state of one server. Only relays know its real ports, so each start may
 * choose new ones. The ensemble's lock guards it.
 */
final class ServerSlot {
    private static final int START_ATTEMPTS = 10;
    private static final int WORD_MILLIS = 1_000;

    final int id;
    final Relay clients;
    private final Host host;
    private final Path config;
    private final Map<String, String> settings;
    private final Map<ServerSlot, PeerLink> links = new LinkedHashMap<>();

    /** 0 while the server does not run. */
    private int clientPort;

    private int quorumPort;
    private int electionPort;
    private boolean paused;

    /** Servers reach each other only on the same side of a partition. */
    private int side;

    ServerSlot(
            int id, Host host, Path directory, Map<String, String> settings, ClientTraffic traffic)
            throws IOException {
        this.id = id;
        this.host = host;
        this.settings = settings;
        config = Files.createDirectory(directory).resolve("zoo.cfg");
        Files.writeString(directory.resolve("myid"), id + "\n");
        clients = new Relay(() -> traffic.newFilter(id));
    }

    void linkTo(ServerSlot other) throws IOException {
        links.put(other, PeerLink.open());
    }

    void start() throws IOException {
        for (int attempt = 0; attempt < START_ATTEMPTS; attempt++) {
            writeConfig();
            String port = host.execute("start " + config);
            if (!port.isEmpty()) {
                clientPort = Integer.parseInt(port);
                updateRelays();
                return;
            }
        }
        throw new IOException("server " + id + " finds no free ports");
    }

    private void writeConfig() throws IOException {
        Properties lines = new Properties();
        lines.putAll(settings);
        lines.setProperty("dataDir", config.getParent().toString());
        // The file needs a port. The host replaces it.
        lines.setProperty("clientPort", Integer.toString(clients.port()));
        if (!links.isEmpty()) {
            try (ServerSocket quorum = Relay.listen();
                    ServerSocket election = Relay.listen()) {
                quorumPort = quorum.getLocalPort();
                electionPort = election.getLocalPort();
            }
            lines.setProperty("server." + id, Relay.HOST + ":" + quorumPort + ":" + electionPort);
            links.forEach((other, link) ->
                    lines.setProperty(
                            "server." + other.id,
                            Relay.HOST
                                    + ":"
                                    + link.quorum().port()
                                    + ":"
                                    + link.election().port()));
        }
        try (OutputStream out = Files.newOutputStream(config)) {
            lines.store(out, null);
        }
    }

    void kill() {
        if (clientPort != 0) {
            clientPort = 0;
            paused = false;
            updateRelays();
            host.execute("kill " + config);
        }
    }

    void setPaused(boolean value) {
        if (clientPort == 0) {
            throw new IllegalStateException("server " + id + " was killed; restart it first");
        }
        paused = value;
        host.execute((value ? "pause " : "resume ") + config);
        updateRelays();
    }

    void setSide(int value) {
        side = value;
        updateRelays();
    }

    private void updateRelays() {
        clients.configure(clientPort, paused);
        for (ServerSlot other : links.keySet()) {
            updateLink(other);
            other.updateLink(this);
        }
    }

    private void updateLink(ServerSlot other) {
        boolean running = clientPort != 0 && other.clientPort != 0;
        links.get(other).quorum().configure(running ? other.quorumPort : 0, !reaches(other));
        links.get(other).election().configure(running ? other.electionPort : 0, !reaches(other));
    }

    private boolean isActive() {
        return clientPort != 0 && !paused;
    }

    private boolean reaches(ServerSlot other) {
        return isActive() && other.isActive() && side == other.side;
    }

    boolean reachesQuorum() {
        return isActive()
                && 2 * (1 + links.keySet().stream().filter(this::reaches).count())
                        > links.size() + 1;
    }

    /** The client port behind the relay. */
    InetSocketAddress realAddress() {
        return InetSocketAddress.createUnresolved(Relay.HOST, clientPort);
    }

    /** The mode in the answer to {@code srvr}; empty if there is none. */
    String mode() {
        try {
            return new WordAnswer(
                            FourLetterWord.ask(realAddress(), "srvr", WORD_MILLIS, Socket::new))
                    .mode();
        } catch (IOException e) {
            return "";
        }
    }

    void close() throws IOException {
        clients.close();
        for (PeerLink link : links.values()) {
            link.quorum().close();
            link.election().close();
        }
    }
}
