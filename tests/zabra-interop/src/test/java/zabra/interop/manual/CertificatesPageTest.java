package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.client.ConnectString;
import zabra.client.FourLetterWord;
import zabra.client.Sockets;
import zabra.client.ZabraClient;
import zabra.interop.ensemble.LatchedWriter;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.network.timer.PeriodicTask;
import zabra.tools.certificates.CertificateDirectory;
import zabra.tools.certificates.Holder;
import zabra.tools.connect.ClientSettings;

/**
 * Follows "Renewal" and "Replace the authority" with short-lived certificates, under Curator's
 * latches and writes. The leader is killed after each step.
 */
@Tag("soak")
final class CertificatesPageTest extends ThreeServers {
    private static final String PAGE = "security.md";
    private static final Duration VALIDITY = Duration.ofSeconds(60);
    private static final int SESSION_MILLIS = 30_000;

    private final Map<Integer, Process> servers = new TreeMap<>();
    private final List<LatchedWriter> clients = new ArrayList<>();

    private final PeriodicTask load = new PeriodicTask("load");
    private volatile Optional<Throwable> failure = Optional.empty();

    @AfterEach
    void closeClients() {
        load.close();
        clients.forEach(LatchedWriter::close);
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void noSessionIsLost() throws Exception {
        onEach(
                "zabra certificates zoo.cfg certs --client admin --client kafka --valid "
                        + VALIDITY.toSeconds()
                        + "s",
                1);
        // The status warns only of a client whose certificate has a long life.
        Duration age = Duration.ofDays(30);
        new CertificateDirectory(place(1).resolve("certs"), Instant.now().minus(age))
                .issue(Holder.client("kafka"), age.plus(VALIDITY), true);
        Instant end = Instant.now().plus(VALIDITY);
        startServersAndClients();
        List<Long> sessions = sessions();
        awaitStatus("capacity-client-certificate", true);
        ShownOutput.of(PAGE, "ending")
                .varying("\\d+ (s|days)\\b", "\\d{4}-\\d\\d-\\d\\d", "\\d+\\.\\d+\\.\\d+\\.\\d+")
                .check(type("ending"));

        follow("renew");
        giveServers("certs", 1, 2, 3);
        giveClients();
        awaitStatus("certificate]", false);
        await(() -> Instant.now().isAfter(end));
        killLeader();

        assertThat(onEach("zabra certificates certs --authority switch || true", 1))
                .contains("--authority add");
        follow("add");
        onEach("cp -R certs added", 1);
        follow("switch");
        // The first step has not reached the servers yet.
        give("certs", 2);
        awaitStatus("would cut it off from server 1 and server 3", true);
        long held = renewals(2);
        giveServers("added", 1, 3);
        await(() -> renewals(2) > held);
        killLeader();

        giveClients();
        giveServers("certs", 1, 3);
        killLeader();

        follow("remove");
        giveServers("certs", 1, 2, 3);
        giveClients();
        killLeader();

        assertThat(awaitStatus("Each server would restart", true))
                .doesNotContain("capacity-", "ensemble-link");
        assertThat(sessions()).isEqualTo(sessions);
        Set<String> written = new HashSet<>();
        clients.forEach(client -> written.addAll(client.acknowledged()));
        try (ZabraClient reader = administrator()) {
            reader.sync("/").await();
            assertThat(
                            new HashSet<>(reader.children(LatchedWriter.PARENT).await().names())
                                    .containsAll(written))
                    .isTrue();
        }
        System.out.println(written.size() + " writes, and no lost session");
    }

    private void startServersAndClients() throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            give("certs", sid);
            configure(
                    sid,
                    "maxSessionTimeout=%s\ntls.certificate=tls/tls.crt\ntls.key=tls/tls.key\ntls.authority=tls/ca.crt\n"
                                    .formatted(SESSION_MILLIS)
                            + line(1)
                            + line(2)
                            + line(3));
            startServer(sid);
        }
        onEach("cp -R certs/kafka kafka", 1);
        try (ZabraClient client = administrator()) {
            client.create(LatchedWriter.PARENT, null).await();
        }
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(
                "zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.client.secure", "true");
        config.setProperty("zookeeper.ssl.keyStore.location", place(1) + "/kafka/client.pem");
        config.setProperty("zookeeper.ssl.trustStore.location", place(1) + "/kafka/ca.pem");
        for (int id = 1; id <= 3; id++) {
            clients.add(new LatchedWriter(id, addresses(), SESSION_MILLIS, config));
        }
        load.start(Duration.ofMillis(200), this::write);
        awaitWritesAndLatch();
    }

    private void write() {
        try {
            assertThat(clients).filteredOn(LatchedWriter::holdsLatch).hasSizeLessThan(2);
            for (LatchedWriter client : clients) {
                client.write();
            }
        } catch (Exception | AssertionError e) {
            failure = Optional.of(e);
        }
    }

    private void startServer(int sid) throws IOException {
        servers.put(
                sid,
                spawn(
                        sid,
                        JavaCommand.of(
                                ServerKind.ZABRA,
                                ServerOptions.defaults().withProperty("interop.child.log", "INFO"),
                                place(sid) + "/zoo.cfg")));
    }

    private String addresses() {
        return String.join(",", address(1), address(2), address(3));
    }

    private Sockets sockets() throws IOException {
        return ClientSettings.read(place(1).resolve("certs/admin"), null).sockets();
    }

    private ZabraClient administrator() throws IOException {
        return ZabraClient.to(addresses()).sockets(sockets()).connectionWait(TIMEOUT).connect();
    }

    private List<Long> sessions() throws Exception {
        List<Long> ids = new ArrayList<>();
        for (LatchedWriter client : clients) {
            ids.add(client.sessionId());
        }
        return ids;
    }

    private String type(String label) throws Exception {
        return onEach(MarkedBlock.commands(PAGE, label), 1);
    }

    private void follow(String label) throws Exception {
        ShownOutput.of(PAGE, label).varying("(?<=server-\\d: ).*", "until .*").check(type(label));
    }

    private void give(String directory, int sid) throws Exception {
        onEach("mkdir -p tls; cp ../1/" + directory + "/server-" + sid + "/* tls", sid);
    }

    /** Waits until each server has logged that it uses the files. */
    private void giveServers(String directory, int... sids) throws Exception {
        Map<Integer, Long> before = new TreeMap<>();
        for (int sid : sids) {
            before.put(sid, renewals(sid));
            give(directory, sid);
        }
        for (Map.Entry<Integer, Long> server : before.entrySet()) {
            await(() -> renewals(server.getKey()) > server.getValue());
        }
    }

    private long renewals(int sid) throws IOException {
        return Files.readString(home.resolve(sid + ".log"))
                .lines()
                .filter(line -> line.contains("use the renewed certificate"))
                .count();
    }

    /** ZooKeeper's client reads its files for each connection. */
    private void giveClients() throws Exception {
        onEach("cp certs/kafka/* kafka", 1);
        for (long session : sessions()) {
            onEach(
                    "zabra session disconnect 0x" + Long.toHexString(session) + " --local zoo.cfg",
                    1);
        }
        awaitWritesAndLatch();
    }

    private String awaitStatus(String text, boolean shown) throws Exception {
        String[] last = {""};
        await(() -> {
            last[0] = onEach("zabra status zoo.cfg || true", 1);
            return last[0].replaceAll("\\s+", " ").contains(text) == shown;
        });
        return last[0];
    }

    private void killLeader() throws Exception {
        int leader = 1;
        while (!mode(leader).contains("leader")) {
            leader = leader % 3 + 1;
        }
        kill(servers.get(leader));
        awaitWritesAndLatch();
        startServer(leader);
        int restarted = leader;
        await(() -> mode(restarted).contains("Mode:"));
    }

    private String mode(int sid) {
        try {
            return FourLetterWord.ask(
                    ConnectString.parse(address(sid)).servers().getFirst(),
                    "srvr",
                    60_000,
                    sockets());
        } catch (IOException e) {
            return "";
        }
    }

    private void awaitWritesAndLatch() throws Exception {
        for (LatchedWriter client : clients) {
            int goal = client.acknowledged().size() + 20;
            await(() -> client.acknowledged().size() >= goal);
        }
        await(() -> clients.stream().anyMatch(LatchedWriter::holdsLatch));
    }

    private void await(Callable<Boolean> done) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!done.call()) {
            assertThat(deadline - System.nanoTime()).as("the time that is left").isPositive();
            LockSupport.parkNanos(50_000_000);
        }
        assertThat(failure).isEmpty();
    }
}
