package zabra.interop.baddays;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kerby.kerberos.kerb.KrbException;
import zabra.interop.ensemble.Ensemble;
import zabra.interop.ensemble.Member;
import zabra.interop.ensemble.NamespaceNetwork;
import zabra.interop.ensemble.Namespaces;
import zabra.interop.ensemble.Relay;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * Three voters of one product and usually an observer, each with a network namespace and a volume,
 * and their name service. One thread uses it at a time.
 */
final class Site implements AutoCloseable {
    static final int VOTERS = 3;
    static final int SERVERS = VOTERS + 1;

    private final ServerKind product;
    private final Supplies supplies;
    private final NameService names = new NameService();
    private final List<Volume> volumes = new ArrayList<>();
    private final List<Relay> kdcRelays = new ArrayList<>();
    private final NamespaceNetwork network;
    private Ensemble ensemble;

    /** Starts the servers, and waits until all serve. */
    Site(Path directory, ServerKind product, Case.Setup setup, Supplies supplies) throws Exception {
        this.product = product;
        this.supplies = supplies;
        network = newNetwork(setup.servers());
        try {
            start(directory, setup);
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    /** One at a time, because each network looks for addresses that are not in use yet. */
    private static synchronized NamespaceNetwork newNetwork(int servers) throws IOException {
        return new NamespaceNetwork(servers);
    }

    private void start(Path directory, Case.Setup setup) throws Exception {
        for (int id = 1; id <= setup.servers(); id++) {
            volumes.add(new Volume(directory.resolve("server" + id).resolve("data")));
        }
        ServerKind first = setup.migration() ? ServerKind.REFERENCE : product;
        ensemble =
                Ensemble.prepare(
                        directory,
                        Ensemble.all(first, setup.servers()),
                        id -> options(setup, id),
                        List.of(),
                        network);
        if (setup.kerberos()) {
            connectKdc();
        }
        for (Member member : ensemble.members()) {
            equip(member, setup);
        }
        ensemble.members().forEach(ensemble::start);
        ensemble.awaitAll();
    }

    private static ServerOptions options(Case.Setup setup, int id) {
        ServerOptions options =
                ServerOptions.defaults()
                        .with("initLimit", setup.recurring() ? "30" : "10")
                        .with("syncLimit", setup.recurring() ? "30" : "5")
                        .with("peerType", id == SERVERS ? "observer" : "participant")
                        .withProperty("interop.child.log", "INFO")
                        // Other flags than the usual ones, so that neither product gets an AOT
                        // cache.
                        .withFlags(
                                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");
        if (setup.login()) {
            options =
                    options.withProperty("zookeeper.enforce.auth.enabled", "true")
                            .withProperty("zookeeper.enforce.auth.schemes", "digest");
        }
        if (setup.kerberos()) {
            options =
                    options.with("quorum.auth.enableSasl", "true")
                            .with("quorum.auth.learnerRequireSasl", "true")
                            .with("quorum.auth.serverRequireSasl", "true")
                            .with("quorum.auth.kerberos.servicePrincipal", "zookeeper/_HOST")
                            .withProperty("java.security.auth.login.config", "jaas.conf")
                            .withProperty("java.security.krb5.conf", "krb5.conf");
        }
        return options;
    }

    private void equip(Member member, Case.Setup setup) throws Exception {
        Path home = member.directory();
        String outside = network.outside(member.id());
        Files.writeString(home.resolve("resolv.conf"), names.listen(outside));
        member.useSystemResolver();
        // "ip netns exec" gives the process mounts of its own, so the machine keeps its
        // resolv.conf.
        String script = "mount --bind resolv.conf /etc/resolv.conf && LD_PRELOAD=$0 exec \"$@\"";
        member.startBy(command(member, "sh", "-c", script, supplies.slowSync().toString()));
        if (setup.old()) {
            supplies.snapshots().copyTo(member.data());
        }
        if (setup.kerberos()) {
            Files.writeString(home.resolve("jaas.conf"), supplies.jaas(member.id()));
            String config = Files.readString(supplies.kdc().config());
            Files.writeString(home.resolve("krb5.conf"), config.replace("127.0.0.1", outside));
        }
    }

    /** Lets all servers reach the KDC. */
    void connectKdc() throws IOException, KrbException {
        int port = supplies.kdc().port();
        InetSocketAddress kdc = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        for (int id = 1; id <= SERVERS; id++) {
            kdcRelays.add(new Relay(InetAddress.ofLiteral(network.outside(id)), port, kdc));
        }
    }

    void disconnectKdc() {
        kdcRelays.forEach(Relay::close);
        kdcRelays.clear();
    }

    /** A command in that server's network namespace. */
    List<String> command(Member member, String... words) {
        return Stream.concat(network.command(member.id()).stream(), Stream.of(words)).toList();
    }

    /** Runs a command, whose words have no spaces, in that namespace. Returns its output. */
    String run(Member member, String line) throws IOException {
        return Namespaces.run(command(member, line.split(" ", -1)));
    }

    /** The first server that has this role now. */
    Member withRole(Role role) {
        return ensemble.members().stream()
                .filter(member -> member.mode().equals(Cell.word(role)))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("no " + role + ": " + ensemble.modes()));
    }

    /** Starts the servers that have ended, as a service manager does. Returns whether all serve. */
    boolean revive() {
        ensemble.members().stream().filter(member -> !member.isAlive()).forEach(ensemble::start);
        return ensemble.members().stream().allMatch(Member::serves);
    }

    /** Where clients connect. The address has a name, so that no client looks one up. */
    InetSocketAddress address(Member member) throws IOException {
        String literal = network.inside(member.id());
        byte[] bytes = InetAddress.ofLiteral(literal).getAddress();
        return new InetSocketAddress(InetAddress.getByAddress(literal, bytes), member.port());
    }

    ServerKind product() {
        return product;
    }

    Supplies supplies() {
        return supplies;
    }

    Ensemble ensemble() {
        return ensemble;
    }

    NamespaceNetwork network() {
        return network;
    }

    NameService names() {
        return names;
    }

    Volume volume(Member member) {
        return volumes.get(member.id() - 1);
    }

    @Override
    public void close() {
        disconnectKdc();
        names.close();
        if (ensemble == null) {
            network.close();
        } else {
            ensemble.close();
        }
        volumes.forEach(Volume::close);
    }
}
