package zabra.interop.aging;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.security.auth.Subject;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import zabra.fixtures.OwnPorts;
import zabra.interop.ensemble.Ensemble;
import zabra.interop.ensemble.Member;
import zabra.interop.ensemble.Network;
import zabra.interop.server.Authority;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.Kdc;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/** Three servers with TLS and Kerberos between them, their KDC, and a continuous backup. */
final class Installation {
    private static final int SERVERS = 3;
    private static final String KRB5_CONF = "java.security.krb5.conf";
    private static final int TICKET_SECONDS = 60;

    /** The milliseconds at which an int wraps: signed after 25 days, and unsigned after 50. */
    private static final Map<Integer, Long> CLOCK_ENDS = Map.of(1, 1L << 31, 2, 1L << 32);

    /** In a shorter run the full compiler costs more time than it saves. */
    private static final Duration LONG_RUN = Duration.ofMinutes(30);

    private static final int LEAKING_SERVER = 2;

    private final Path directory;
    private final Duration length;
    private final Authority authority;
    private final Kdc kdc;
    private final Network network = Network.of(SERVERS);
    private final Map<Integer, Integer> securePorts = new HashMap<>();
    private final Map<Integer, Integer> metricsPorts = new HashMap<>();
    private final Configuration clientLogin;
    private final Ensemble ensemble;
    private Process backup;

    /** Writes all files, and starts only the KDC. */
    Installation(Path directory, Duration length) throws Exception {
        this.length = length;
        this.directory = directory;
        authority = new Authority(directory, "authority");
        kdc = Kdc.start(directory.resolve("kdc"));
        kdc.limitTickets(TICKET_SECONDS);
        System.setProperty(KRB5_CONF, kdc.config().toString());
        String user = kdc.jaasEntry("app").replace("required", "required refreshKrb5Config=true");
        Path jaas = Files.writeString(directory.resolve("client.conf"), "Client" + user);
        clientLogin = Configuration.getInstance("JavaLoginConfig", new URIParameter(jaas.toUri()));
        String service = "Server" + kdc.jaasEntry("zookeeper/localhost");
        Map<Integer, ServerOptions> options = new HashMap<>();
        for (int id = 1; id <= SERVERS; id++) {
            securePorts.put(id, OwnPorts.next());
            metricsPorts.put(id, OwnPorts.next());
            renewCertificate(id);
            String peer = kdc.jaasEntry("zookeeper/zabra-" + id);
            String sections = service + "QuorumServer" + peer + "QuorumLearner" + peer;
            options.put(id, options(id, Files.writeString(file(id, ".conf"), sections)));
        }
        List<ServerKind> kinds = Ensemble.all(ServerKind.ZABRA, SERVERS);
        ensemble = Ensemble.prepare(directory, kinds, options::get, List.of(), network);
    }

    private Path file(int id, String suffix) {
        return directory.resolve("zabra-" + id + suffix);
    }

    private ServerOptions options(int id, Path jaas) {
        List<String> flags = new ArrayList<>(Sampler.JVM_FLAGS);
        flags.add("-XX:TieredStopAtLevel=" + (length.compareTo(LONG_RUN) < 0 ? 1 : 4));
        if (length.compareTo(LONG_RUN) < 0) {
            // A server keeps each TLS session for ten minutes, so its cache would still be filling.
            flags.add("-Djavax.net.ssl.sessionCacheSize=50");
        }
        ServerOptions options =
                ServerOptions.defaults()
                        .withHeapMib(Sampler.HEAP_MIB)
                        .withFlags(flags.toArray(String[]::new))
                        .withProperty(KRB5_CONF, kdc.config().toString())
                        .withProperty("java.security.auth.login.config", jaas.toString())
                        .withProperty("znode.container.checkIntervalMs", "1000")
                        .with("tickTime", "500")
                        .with("initLimit", "40")
                        .with("syncLimit", "10")
                        .with("snapCount", "1600")
                        .with("autopurge.purgeInterval", "1s")
                        .with("autopurge.snapRetainCount", "15")
                        .with("scrub.interval", "30s")
                        .with(
                                "metricsProvider.className",
                                "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                        .with("metricsProvider.httpHost", "127.0.0.1")
                        .with("metricsProvider.httpPort", metricsPorts.get(id).toString())
                        .with("secureClientPortAddress", "127.0.0.1")
                        .with("secureClientPort", securePorts.get(id).toString())
                        .with("sslQuorum", "true")
                        .with("ssl.quorum.hostnameVerification", "true")
                        .with(
                                "authProvider.1",
                                "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                        .with("quorum.auth.enableSasl", "true")
                        .with("quorum.auth.learnerRequireSasl", "true")
                        .with("quorum.auth.serverRequireSasl", "true")
                        .with("quorum.auth.kerberos.servicePrincipal", "zookeeper/_HOST");
        for (String prefix : List.of("ssl.", "ssl.quorum.")) {
            options =
                    options.with(prefix + "keyStore.location", file(id, ".pem").toString())
                            .with(
                                    prefix + "trustStore.location",
                                    authority.trustStore().toString());
        }
        return options;
    }

    /**
     * Starts the servers and the backup. If clocks can be shifted, those of servers 1 and 2 pass
     * their ends in the middle of the run.
     *
     * @param leakBytes what server 2 is made to leak for each session
     * @return whether the clocks are shifted
     */
    boolean start(int leakBytes) throws Exception {
        boolean shifts = mayShiftClocks();
        for (Member server : ensemble.members()) {
            List<String> prefix = new ArrayList<>(network.command(server.id()));
            if (shifts && CLOCK_ENDS.containsKey(server.id())) {
                long start = CLOCK_ENDS.get(server.id()) - length.toMillis() / 2;
                long shiftSeconds = (start - System.nanoTime() / 1_000_000) / 1000;
                prefix.addAll(List.of("unshare", "--time", "--monotonic=" + shiftSeconds));
            }
            if (leakBytes > 0 && server.id() == LEAKING_SERVER) {
                String agent =
                        PlantedLeak.flag(
                                file(server.id(), ".jar"),
                                ensemble.members().stream().map(Member::port).toList(),
                                leakBytes);
                prefix.addAll(List.of("env", "JDK_JAVA_OPTIONS=" + agent));
            }
            server.startBy(prefix);
            ensemble.start(server);
        }
        ensemble.awaitAll();
        backup = startBackup();
        return shifts;
    }

    /** This needs root, and a kernel that moves a process into its time namespace at an exec. */
    private static boolean mayShiftClocks() throws IOException, InterruptedException {
        String differs =
                "[ \"$(readlink /proc/$$/ns/time)\" != \"$(readlink /proc/$PPID/ns/time)\" ]";
        return new ProcessBuilder("env", "unshare", "--time", "sh", "-c", differs).start().waitFor()
                == 0;
    }

    private Process startBackup() throws IOException {
        String config = ensemble.member(SERVERS).directory().resolve("zoo.cfg").toString();
        List<String> words =
                List.of(
                        "backup",
                        config,
                        "--to",
                        Files.createDirectory(store()).toString(),
                        "--keep",
                        "5m");
        List<String> command =
                new ArrayList<>(
                        JavaCommand.of("zabra.cli.Main", Map.of(), Sampler.HEAP_MIB, words));
        command.addAll(1, Sampler.JVM_FLAGS);
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("backup.log").toFile())
                .start();
    }

    Ensemble ensemble() {
        return ensemble;
    }

    Network network() {
        return network;
    }

    Process backup() {
        return backup;
    }

    List<String> loggedErrors() throws IOException {
        List<String> errors = new ArrayList<>();
        for (Member server : ensemble.members()) {
            try (Stream<String> lines = Files.lines(server.directory().resolve("server.log"))) {
                lines.filter(line -> line.contains(" ERROR ")).forEach(errors::add);
            }
        }
        return errors;
    }

    Path store() {
        return directory.resolve("store");
    }

    int securePort(int id) {
        return securePorts.get(id);
    }

    int metricsPort(int id) {
        return metricsPorts.get(id);
    }

    Certificate renewCertificate(int id) throws Exception {
        String host = "zabra-" + id;
        X509Bundle bundle =
                authority.issue("CN=" + host, 90, new CertificateBuilder().addSanDnsName(host));
        authority.write(host + ".pem", bundle);
        return bundle.getCertificate();
    }

    /** The certificate that the server shows to a new client. */
    Certificate shownCertificate(int id) throws Exception {
        try (SSLSocket socket = authority.connect(securePort(id), newCertificate("probe"))) {
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    SSLContext newCertificate(String name) throws Exception {
        return authority.context(authority.issue("CN=" + name, 30));
    }

    Subject newTicket() throws Exception {
        LoginContext login = new LoginContext("Client", null, null, clientLogin);
        login.login();
        return login.getSubject();
    }

    void stop() throws Exception {
        if (backup != null) {
            backup.destroyForcibly().waitFor();
        }
        ensemble.close();
        System.clearProperty(KRB5_CONF);
        kdc.close();
    }
}
