package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import zabra.interop.ensemble.SlowLink;

/**
 * Sets up the machines as the manual recommends, with every protection and a backup beside each
 * server. The JVMs have their usual flags.
 */
final class SecuredEnsemble {
    static final List<Integer> MACHINES = List.of(1, 2, 3, 4, 5);

    /** In each direction. */
    private static final Duration DELAY = Duration.ofMillis(2);

    /** How full the disk is depends on the machine of the test. */
    private static final String SETTINGS =
            """
            tickTime=2000
            initLimit=10
            syncLimit=5
            dataDir=HOME/data
            dataLogDir=HOME/log
            autopurge.purgeInterval=1
            db.autocreate=agreed
            cluster.name=production
            reconfigEnabled=true
            member.admit=listed
            tls.certificate=HOME/tls/tls.crt
            tls.key=HOME/tls/tls.key
            tls.authority=HOME/tls/ca.crt
            load.administrators=x509:CN=admin
            authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
            sessionRequireClientSASLAuth=true
            quorum.auth.enableSasl=true
            quorum.auth.learnerRequireSasl=true
            quorum.auth.serverRequireSasl=true
            status.accept=capacity-disk
            """;

    private static final String RULES =
            """
            protect /
            [app]
            client sasl:app
            subtree /life all
            subtree /latch all
            subtree /zabra-canary all
            """;

    private final Path directory;
    private final Site site;
    private final InstalledEnsemble ensemble;
    private final List<SlowLink> links = new ArrayList<>();
    private final Map<Integer, Program> backups = new HashMap<>();
    private final Map<Integer, String> zones = new HashMap<>(Map.of(1, "a", 2, "b", 3, "c"));
    private int connectionsMax = 100;

    SecuredEnsemble(Path installed, Path directory) throws Exception {
        this.directory = directory;
        // The site's own TLS has ZooKeeper's key stores, and the manual recommends the tls keys.
        site = new Site(directory, Protection.PASSWORDS);
        ensemble = new InstalledEnsemble(installed, directory, site, this::variables);
    }

    private Map<String, String> variables(int id) {
        return Map.of(
                "JVMFLAGS", InstalledEnsemble.flags(site.properties(id)),
                "ZOO_LOG_DIR", site.home(id).toString(),
                "ZABRA_CONSOLE_LEVEL", "INFO",
                "ZABRA_BACKUP_KEY_FILE", directory.resolve("backup.key").toString());
    }

    InstalledEnsemble installed() {
        return ensemble;
    }

    void begin() throws Exception {
        Path program = SlowLink.compile(directory);
        for (int id : MACHINES) {
            links.add(new SlowLink(site.network(), id, program, DELAY, 0));
        }
        ensemble.type(Site.CLIENTS, "mkdir ../store; zabra backup-key ../backup.key");
        for (int id : ensemble.members()) {
            configure(id, ensemble.members());
        }
        // A server would make the cache by itself, but the run kills most servers before that.
        ensemble.type(1, "ZK_SERVER_HEAP=512 zabra aot");
        certificates("../zabra-1/zoo.cfg ../certs --client admin --client app");
        giveCertificates(Site.CLIENTS);
        for (int id : ensemble.members()) {
            giveCertificates(id);
            ensemble.start(id);
            startBackup(id);
        }
        ensemble.awaitServers();
        for (int id : ensemble.members()) {
            assertThat(links.get(id - 1).forwarded()).as("delayed packets of " + id).isPositive();
        }
        applyRules("");
    }

    /** Prepares an empty machine in the zone of the old one. The lines include both servers. */
    void prepareSuccessor(int old, int id) throws Exception {
        zones.put(id, zones.get(old));
        List<Integer> lines = new ArrayList<>(ensemble.members());
        lines.add(id);
        configure(id, lines);
        certificates("../certs --alias " + id + "=" + Site.host(id));
        giveCertificates(id);
    }

    private void configure(int id, List<Integer> members) throws Exception {
        ensemble.type(id, "rm -f zoo.cfg*; echo ZK_SERVER_HEAP=512 >java.env");
        replaceDisks(id);
        Files.writeString(
                site.home(id).resolve("zoo.cfg"),
                SETTINGS.replace("HOME", site.home(id).toString())
                        + "member.zone=%s\nmaxClientCnxns=%d\n"
                                .formatted(zones.get(id), connectionsMax)
                        + members.stream()
                                .map(each -> "server." + site.line(each) + "\n")
                                .collect(Collectors.joining()));
    }

    void replaceDisks(int id) throws Exception {
        ensemble.type(id, "rm -rf data log; mkdir data log; echo " + id + " >data/myid");
    }

    /** Edits the {@code zoo.cfg} of each member. */
    void raiseConnectionLimit() throws Exception {
        connectionsMax++;
        for (int id : ensemble.members()) {
            ensemble.type(id, "sed -i '/^maxClientCnxns/s/=.*/=" + connectionsMax + "/' zoo.cfg");
        }
    }

    void certificates(String arguments) throws Exception {
        ensemble.type(Site.CLIENTS, "zabra certificates " + arguments);
        Path admin = directory.resolve("certs/admin");
        JdkSslContext tls =
                (JdkSslContext)
                        SslContextBuilder.forClient()
                                .sslProvider(SslProvider.JDK)
                                .keyManager(
                                        admin.resolve("tls.crt").toFile(),
                                        admin.resolve("tls.key").toFile())
                                .trustManager(admin.resolve("ca.crt").toFile())
                                .build();
        site.probeWith(tls.context().getSocketFactory());
    }

    void giveCertificates(int id) throws Exception {
        String owner = id == Site.CLIENTS ? "app" : "server-" + id;
        ensemble.type(id, "mkdir -p tls; cp ../certs/" + owner + "/* tls");
    }

    void applyRules(String moreBlocks) throws Exception {
        Files.writeString(directory.resolve("access.rules"), RULES + moreBlocks);
        ensemble.type(
                ensemble.members().getFirst(),
                "zabra access apply ../access.rules zoo.cfg; zabra access confirm zoo.cfg");
    }

    void startBackup(int id) throws IOException {
        ProcessBuilder backup =
                ensemble.shell(id, "exec zabra backup zoo.cfg --to ../store --keep 20m");
        backups.put(id, ensemble.launch(backup, "backup.log"));
    }

    /** The machine loses its power, but keeps the writes that its kernel has got. */
    void kill(int id) throws InterruptedException {
        ensemble.server(id).kill();
        backups.get(id).kill();
    }

    /** Starts the programs of the members that do not run. */
    void startMissing() throws IOException {
        for (int id : ensemble.members()) {
            if (!ensemble.server(id).process().isAlive()) {
                ensemble.start(id);
            }
            if (!backups.get(id).process().isAlive()) {
                startBackup(id);
            }
        }
    }

    void end() throws Exception {
        links.forEach(SlowLink::close);
        ensemble.end();
    }
}
