package zabra.interop.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * Server processes that form an ensemble, on free ports of the loopback interface, with files below
 * one directory and all their connections through one {@link Network}. Owned by one thread.
 */
public final class Ensemble implements AutoCloseable {
    /** How long any server or quorum may take to come back on a busy machine. */
    public static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Network network;
    private final List<Member> members = new ArrayList<>();

    /** The lines that all configurations share. */
    private final List<String> servers;

    /** The server lines of those that may join later, each in its own configuration only. */
    private final Map<Integer, String> joiners = new HashMap<>();

    /** Of each member's next process. */
    private final Map<Member, ServerOptions> options = new HashMap<>();

    private Ensemble(Network network, List<String> servers) {
        this.network = network;
        this.servers = servers;
    }

    /** Short ticks, so that silence is noticed in seconds; sessions that outlive every fault. */
    static ServerOptions quick() {
        return ServerOptions.defaults()
                .with("tickTime", "500")
                .with("initLimit", "20")
                .with("syncLimit", "4")
                .with("minSessionTimeout", "1000")
                .with("maxSessionTimeout", "120000")
                .with("snapCount", "2000");
    }

    /**
     * Starts servers 1, 2, … of these kinds, and waits until all serve.
     *
     * @param more lines of every configuration: groups and weights
     */
    static Ensemble start(
            Path directory, List<ServerKind> kinds, ServerOptions options, List<String> more) {
        try {
            return begin(prepare(directory, kinds, _ -> options, more, Network.of(kinds.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@link #start}, without anything between the servers. */
    static Ensemble startDirect(Path directory, List<ServerKind> kinds, ServerOptions options) {
        return startDirect(directory, kinds, _ -> options);
    }

    /**
     * The same with other options for each. With {@code peerType=observer} it is one.
     *
     * @param options by the server's number
     */
    static Ensemble startDirect(
            Path directory, List<ServerKind> kinds, IntFunction<ServerOptions> options) {
        try {
            Network network = RelayedNetwork.direct(kinds.size());
            return begin(prepare(directory, kinds, options, List.of(), network));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts the first {@code size} servers as an ensemble whose members may change. The others are
     * prepared to join it, and do not run.
     */
    static Ensemble startChanging(
            Path directory, List<ServerKind> kinds, int size, ServerOptions options) {
        try {
            Network network = RelayedNetwork.direct(kinds.size());
            Ensemble ensemble =
                    prepare(
                            directory,
                            kinds,
                            _ -> options.with("reconfigEnabled", "true"),
                            List.of(),
                            network);
            for (Member later : ensemble.members.subList(size, kinds.size())) {
                ensemble.joiners.put(later.id(), ensemble.servers.remove(size));
            }
            for (Member member : ensemble.members) {
                ensemble.configure(member, ensemble.options.get(member));
            }
            ensemble.members.subList(0, size).forEach(ensemble::start);
            ensemble.members.subList(0, size).forEach(each -> each.awaitServing(PATIENCE));
            return ensemble;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The line of a server that may join. */
    String joiner(int id) {
        return joiners.get(id);
    }

    /** The line of this server in the shared configuration. */
    String line(int id) {
        return servers.stream()
                .filter(line -> line.startsWith("server." + id + "="))
                .findAny()
                .orElseThrow();
    }

    /** Starts all members, and waits until they serve. */
    static Ensemble begin(Ensemble ensemble) {
        try {
            ensemble.members.forEach(ensemble::start);
            ensemble.awaitAll();
        } catch (RuntimeException | AssertionError e) {
            ensemble.close();
            throw e;
        }
        return ensemble;
    }

    /** Writes the files of servers on this network, and starts none. */
    public static Ensemble prepare(
            Path directory,
            List<ServerKind> kinds,
            IntFunction<ServerOptions> options,
            List<String> more,
            Network network)
            throws IOException {
        List<String> servers = new ArrayList<>(more);
        Ensemble ensemble = new Ensemble(network, servers);
        for (int id = 1; id <= kinds.size(); id++) {
            int port = OwnPorts.next();
            String address = network.clientAddress(id, port);
            ServerOptions own = options.apply(id);
            String role = own.config().getOrDefault("peerType", "participant");
            // ZooKeeper 3.4 knows the port for clients from its own line only.
            servers.add(
                    own.version().startsWith("3.4.")
                            ? "server.%d=%s".formatted(id, network.addresses(id))
                            : "server.%d=%s:%s;%s:%d"
                                    .formatted(id, network.addresses(id), role, address, port));
            ensemble.members.add(
                    new Member(
                            id,
                            directory.resolve("server" + id),
                            port,
                            address,
                            kinds.get(id - 1)));
        }
        for (Member member : ensemble.members) {
            member.startBy(network.command(member.id()));
            ensemble.configure(member, options.apply(member.id()));
            network.writeHosts(member.id(), member.directory().resolve("hosts"));
        }
        return ensemble;
    }

    /** {@code size} servers of one kind. */
    public static List<ServerKind> all(ServerKind kind, int size) {
        return Collections.nCopies(size, kind);
    }

    public List<Member> members() {
        return List.copyOf(members);
    }

    public Member member(int id) {
        return members.get(id - 1);
    }

    Network network() {
        return network;
    }

    /** Gives this member's next process other options. */
    void configure(Member member, ServerOptions next) {
        options.put(member, next);
        try {
            List<String> lines = new ArrayList<>(servers);
            if (joiners.containsKey(member.id())) {
                lines.add(joiners.get(member.id()));
            }
            member.configure(next, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts a server on an empty disk, which may then be added. ZooKeeper wants itself in the
     * configuration.
     *
     * @param known the lines of the members and of this server
     */
    void startJoiner(Member member, Collection<String> known) {
        try {
            member.wipe();
            member.configure(options.get(member), List.copyOf(known));
            start(member);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts this member's process, and does not wait for it. */
    public void start(Member member) {
        member.start(options.get(member));
    }

    /** The ports of all clients' connections, by server. */
    List<Integer> ports() {
        return members.stream().map(Member::port).toList();
    }

    /** {@code host:port,host:port,…} */
    String connectString() {
        return members.stream()
                .map(member -> "127.0.0.1:" + member.port())
                .collect(Collectors.joining(","));
    }

    /** The member that says it leads; waits for one. */
    public Member leader() {
        Member[] found = new Member[1];
        Await.until(
                "one leads: " + modes(),
                PATIENCE,
                () -> {
                    for (Member member : members) {
                        if (member.isAlive() && "leader".equals(member.mode())) {
                            found[0] = member;
                        }
                    }
                    return found[0] != null;
                });
        return found[0];
    }

    /**
     * Kills leaders until this member leads. Of equal servers the last one is elected, but only if
     * the others hear of it in time: after a start that is chance.
     */
    void makeLeader(Member member) {
        for (int tries = 0; tries < 10; tries++) {
            Member leader = leader();
            if (leader.equals(member)) {
                return;
            }
            leader.kill();
            start(leader);
            awaitAll();
        }
        throw new AssertionError(member + " is never elected: " + modes());
    }

    /** The members that run and do not lead, lowest number first. */
    List<Member> followers() {
        Member leader = leader();
        return members.stream().filter(m -> m != leader && m.isAlive()).toList();
    }

    /** For messages. */
    public String modes() {
        return members.stream()
                .map(member -> member.id() + " " + member.kind() + " " + member.mode())
                .collect(Collectors.joining(", "));
    }

    /** Whether its servers know the requests of today's Curator: those of ZooKeeper 3.4 do not. */
    boolean knowsCurator() {
        return options.values().stream().noneMatch(each -> each.version().startsWith("3.4."));
    }

    /** Whether every member is of this kind. */
    boolean isAll(ServerKind kind) {
        return members.stream().allMatch(member -> member.kind() == kind);
    }

    /** Waits until every member serves. */
    public void awaitAll() {
        members.forEach(member -> member.awaitServing(PATIENCE));
    }

    @Override
    public void close() {
        for (Member member : members) {
            if (member.isAlive()) {
                member.kill();
            }
        }
        network.close();
    }
}
