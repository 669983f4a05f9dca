package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.SharedClasses;

/**
 * An operator replaces ZooKeeper by the built archive, runs the ensemble, and goes back, while an
 * application writes.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class LifeTest {
    @TempDir private static Path installed;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Protection protection;
    private Site site;
    private InstalledEnsemble ensemble;
    private Program load;

    @BeforeAll
    static void install() throws Exception {
        InstalledEnsemble.install(installed);
    }

    @AfterEach
    void end() throws Exception {
        if (ensemble != null) {
            ensemble.end();
        }
    }

    @Test
    void withKerberosOverTls() throws Exception {
        live(Protection.KERBEROS);
    }

    static String[] otherProtections() {
        return System.getProperty("life.protections", "PLAIN,TLS,PASSWORDS").split(",", -1);
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("otherProtections")
    void withOtherProtections(Protection chosen) throws Exception {
        live(chosen);
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"PASSWORDS", "KERBEROS"})
    void aRescuedServerGrowsWithoutALogin(Protection chosen) throws Exception {
        prepare(chosen);
        ensemble.removeMember(3);
        for (int id : ensemble.members()) {
            site.configure(id, ensemble.members());
            start(id, ServerKind.ZABRA);
        }
        ensemble.await("server 1 serves", () -> site.srvr(1).contains("Mode: "));
        type(1, "zabra create /kept --local zoo.cfg");
        for (int id : ensemble.members()) {
            ensemble.server(id).kill();
        }
        type(2, "rm -r data/version-2");

        String add = type(1, "zabra rescue zoo.cfg --yes").lines().toList().getLast();
        start(1, ServerKind.ZABRA);
        ensemble.await("the survivor serves", () -> site.srvr(1).contains("Mode: leader"));
        start(2, ServerKind.ZABRA);
        type(1, add);

        ensemble.await("server 2 votes", () -> site.srvr(2).contains("Mode: follower"));
        assertThat(type(2, "zabra ls / --local zoo.cfg")).contains("kept");
    }

    private void prepare(Protection chosen) throws Exception {
        protection = chosen;
        site = new Site(directory, protection);
        ensemble = new InstalledEnsemble(installed, directory, site, this::variables);
    }

    private void live(Protection chosen) throws Exception {
        prepare(chosen);
        for (int id : ensemble.members()) {
            site.configure(id, ensemble.members());
            start(id, ServerKind.REFERENCE);
        }
        startLoad("before");
        awaitService();
        makeAotCache();
        migrateTo(ServerKind.ZABRA);
        useCommands();
        changeMembers();
        renewCertificates();
        failOver();
        Set<String> backedUp = acknowledged();
        type(ensemble.leader(), "zabra backup zoo.cfg > ../backup.zip");
        awaitService();
        int first = stopLoadAndVerify(Set.of());
        restore();
        startLoad("after");
        awaitService();
        migrateTo(ServerKind.REFERENCE);
        int second = stopLoadAndVerify(backedUp);
        System.out.printf(
                "%s: %d writes acknowledged, each found on every server; %d were restored from the"
                        + " backup%n",
                protection, first + second, backedUp.size());
    }

    /** Some forty JVMs start faster with the classes of a check, which include TLS and SASL. */
    private void makeAotCache() throws Exception {
        String flags = String.join(" ", SharedClasses.trainingFlags(aotCache()));
        // Reads the environment files first. The check would otherwise put their directory on its
        // class path, and the JVM makes no cache from a class path with a directory.
        type(
                1,
                ". zkEnv.sh; zabra_merge_flags; JVMFLAGS=\"$JVMFLAGS "
                        + flags
                        + "\" zabra check --wait=90 zoo.cfg");
        assertThat(aotCache()).exists();
    }

    private Path aotCache() {
        return directory.resolve("check.aot");
    }

    /** One server at a time, the leader last. */
    private void migrateTo(ServerKind kind) throws Exception {
        for (int id : ensemble.membersWithLeaderLast()) {
            type(id, "zabra check --wait=90 zoo.cfg");
            ensemble.server(id).stop();
            start(id, kind);
            awaitService();
            assertThat(site.srvr(id).contains("zabra")).isEqualTo(kind == ServerKind.ZABRA);
        }
    }

    private void useCommands() throws Exception {
        assertThat(type(1, "zkServer.sh status")).contains("Mode: ");
        assertThat(
                        type(
                                Site.CLIENTS,
                                "zabra create -s $ALL /city Bern; zabra set -s $ALL /city"
                                        + " $'Z\\xc3\\xbcrich'; zabra get -s $ALL /city"))
                .contains("Zürich");
        assertThat(type(Site.CLIENTS, "zabra delete -s $ALL /city; zkCli.sh -server $ALL ls /"))
                .contains("life")
                .doesNotContain("city");
        assertThat(type(Site.CLIENTS, "zabra ask -s $ALL srvr")).contains("Mode: ");
        assertThat(type(1, "zabra log data/version-2/log.100000001")).contains("/life");
        type(
                1,
                "zabra server --check zoo.cfg; zabra snapshot \"$(ls data/version-2/snapshot.* |"
                        + " head -1)\"; zabra purge zoo.cfg");
    }

    private void changeMembers() throws Exception {
        join(4, "add");
        awaitService();
        // Server 1 need not serve afterwards: with Kerberos, a new leader refuses its host.
        join(5, "replace 1");
        retire(1);
        change("demote 2");
        change("remove 2");
        retire(2);
    }

    private void join(int id, String action) throws Exception {
        site.configure(id, Stream.concat(ensemble.members().stream(), Stream.of(id)).toList());
        start(id, ServerKind.ZABRA);
        change(
                action
                        + " '"
                        + site.line(id)
                        + "'"
                        + (protection == Protection.KERBEROS ? " --observer-first" : ""));
        ensemble.addMember(id);
    }

    private void change(String words) throws Exception {
        type(
                Site.CLIENTS,
                "zabra ensemble -s $ALL --timeout 90 --auth digest:"
                        + ServerOptions.SUPER_AUTH
                        + " "
                        + words);
    }

    private void retire(int id) throws Exception {
        type(id, "zabra stop data");
        assertThat(ensemble.server(id).process().waitFor()).isZero();
        ensemble.removeMember(id);
        awaitService();
    }

    private void renewCertificates() throws Exception {
        Map<Integer, Certificate> renewed = new TreeMap<>();
        for (int id : protection.hasTls() ? ensemble.members() : List.<Integer>of()) {
            renewed.put(id, site.renewCertificate(id));
        }
        renewed.forEach((id, next) ->
                ensemble.await(
                        "server " + id + " shows its new certificate",
                        () -> site.certificate(id).equals(next)));
    }

    private void failOver() throws Exception {
        int leader = ensemble.leader();
        ensemble.server(leader).kill();
        awaitWrites();
        start(leader, ServerKind.ZABRA);
        awaitService();
    }

    private void restore() throws Exception {
        ensemble.members().forEach(id -> ensemble.server(id).process().destroy());
        for (int id : ensemble.members()) {
            ensemble.server(id).process().waitFor();
            type(id, "zabra restore --replace zoo.cfg < ../backup.zip");
        }
        for (int id : ensemble.members()) {
            start(id, ServerKind.ZABRA);
        }
    }

    private void start(int id, ServerKind kind) throws IOException {
        if (kind == ServerKind.ZABRA) {
            ensemble.start(id);
            return;
        }
        String config = site.home(id).resolve("zoo.cfg").toString();
        List<String> command =
                JavaCommand.of(kind, ServerOptions.defaults(), site.properties(id), config);
        ensemble.start(id, site.command(id, command));
    }

    /** Curator learns of new servers only from lines with a port without TLS. */
    private void startLoad(String prefix) throws IOException {
        String servers =
                site.connectString(
                        protection.hasTls() ? List.of(1, 2, 3, 4, 5) : ensemble.members());
        List<String> command =
                JavaCommand.ofTest(
                        CuratorLoad.class,
                        site.clientProperties(Site.CLIENTS),
                        List.of(servers, prefix));
        load = ensemble.launch(site.command(Site.CLIENTS, command), prefix + ".log");
    }

    private Set<String> acknowledged() throws IOException {
        return new HashSet<>(load.printed(CuratorLoad.ACKNOWLEDGED));
    }

    /** Returns the number of acknowledged writes. */
    private int stopLoadAndVerify(Set<String> earlier) throws Exception {
        load.process().getOutputStream().close();
        load.process().waitFor();
        assertThat(load.printed(CuratorLoad.SESSION_LOST)).isEmpty();
        assertThat(load.printed(CuratorLoad.SERVERS).getFirst().split(",", -1))
                .as("the servers that Curator knows")
                .hasSizeGreaterThanOrEqualTo(ensemble.members().size());
        for (int id : ensemble.members()) {
            Set<String> lost = acknowledged();
            lost.addAll(earlier);
            type(Site.CLIENTS, "zabra ls /life -s " + site.connectString(List.of(id)))
                    .lines()
                    .forEach(lost::remove);
            assertThat(lost).as("lost on server " + id).isEmpty();
        }
        return acknowledged().size();
    }

    private void awaitService() throws IOException {
        ensemble.awaitServers();
        awaitWrites();
    }

    private void awaitWrites() throws IOException {
        int before = acknowledged().size();
        ensemble.await("the application writes", () -> acknowledged().size() > before + 1);
    }

    private Map<String, String> variables(int id) {
        String cache = Files.exists(aotCache()) ? " -XX:AOTCache=" + aotCache() : "";
        return Map.of(
                "ZABRA_NO_AOT",
                "1",
                "JVMFLAGS",
                "-XX:TieredStopAtLevel=1 "
                        + JavaCommand.CHEAP_KEY_STORES
                        + cache
                        + InstalledEnsemble.flags(site.properties(id)));
    }

    private String type(int id, String line) throws Exception {
        return ensemble.type(id, line);
    }
}
