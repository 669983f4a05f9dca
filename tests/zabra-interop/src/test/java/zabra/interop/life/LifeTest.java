package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.interop.server.Await;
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
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String START = "exec zkServer.sh start-foreground";

    @TempDir private static Path installed;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Map<Integer, Process> running = new TreeMap<>();
    private final List<Integer> members = new ArrayList<>(List.of(1, 2, 3));
    private Protection protection;
    private Site site;
    private Path loadOutput;

    /** {@code -Dinterop.packages} names a directory that {@code bin/package} has filled already. */
    @BeforeAll
    static void install() throws Exception {
        Path lib = Path.of(System.getProperty("interop.lib", "../../zabra-cli/target/dist/lib"));
        assumeTrue(OS.LINUX.isCurrentOs() && Files.isDirectory(lib), "needs Linux and mvn verify");
        String home = installed.toString();
        String packages = System.getProperty("interop.packages", home);
        if (packages.equals(home)) {
            run(
                    "../../bin/package",
                    "--only",
                    "runtime",
                    "--lib",
                    lib.toString(),
                    "--output",
                    home);
        }
        String processor = "aarch64".equals(System.getProperty("os.arch")) ? "arm64" : "x86_64";
        String unpack = "tar -xzf \"$1\"/*-linux-$2.tar.gz -C \"$3\" --strip-components=1";
        run("bash", "-c", unpack, "unpack", packages, processor, home);
    }

    @AfterEach
    void end() throws Exception {
        for (Process process : running.values()) {
            process.destroyForcibly().waitFor();
        }
        if (site != null) {
            site.close();
        }
    }

    @Test
    void withKerberosOverTls() throws Exception {
        live(Protection.KERBEROS);
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "TLS", "PASSWORDS"})
    void withOtherProtections(Protection chosen) throws Exception {
        live(chosen);
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"PASSWORDS", "KERBEROS"})
    void aRescuedServerGrowsWithoutALogin(Protection chosen) throws Exception {
        protection = chosen;
        site = new Site(directory, protection);
        members.remove(Integer.valueOf(3));
        for (int id : members) {
            site.configure(id, members);
            start(id, ServerKind.ZABRA);
        }
        await("server 1 serves", () -> site.srvr(1).contains("Mode: "));
        type(1, "zabra create /kept --local zoo.cfg");
        for (int id : members) {
            running.remove(id).destroyForcibly().waitFor();
        }
        type(2, "rm -r data/version-2");

        String add = type(1, "zabra rescue zoo.cfg --yes").lines().toList().getLast();
        start(1, ServerKind.ZABRA);
        await("the survivor serves", () -> site.srvr(1).contains("Mode: leader"));
        start(2, ServerKind.ZABRA);
        type(1, add);

        await("server 2 votes", () -> site.srvr(2).contains("Mode: follower"));
        assertThat(type(2, "zabra ls / --local zoo.cfg")).contains("kept");
    }

    private void live(Protection chosen) throws Exception {
        protection = chosen;
        site = new Site(directory, protection);
        for (int id : members) {
            site.configure(id, members);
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
        type(leader(), "zabra backup zoo.cfg > ../backup.zip");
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
        type(1, "JVMFLAGS=\"$JVMFLAGS " + flags + "\" zabra check --wait=90 zoo.cfg");
        assertThat(aotCache()).exists();
    }

    private Path aotCache() {
        return directory.resolve("check.aot");
    }

    /** One server at a time, the leader last. */
    private void migrateTo(ServerKind kind) throws Exception {
        int leader = leader();
        for (int id :
                members.stream().sorted(Comparator.comparing(each -> each == leader)).toList()) {
            type(id, "zabra check --wait=90 zoo.cfg");
            running.get(id).destroy();
            running.get(id).waitFor();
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
        join(5, "replace 1");
        retire(1);
        change("demote 2");
        change("remove 2");
        retire(2);
    }

    private void join(int id, String action) throws Exception {
        site.configure(id, Stream.concat(members.stream(), Stream.of(id)).toList());
        start(id, ServerKind.ZABRA);
        change(
                action
                        + " '"
                        + site.line(id)
                        + "'"
                        + (protection == Protection.KERBEROS ? " --observer-first" : ""));
        members.add(id);
        awaitService();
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
        assertThat(running.remove(id).waitFor()).isZero();
        members.remove(Integer.valueOf(id));
        awaitService();
    }

    private void renewCertificates() throws Exception {
        Map<Integer, Certificate> renewed = new TreeMap<>();
        for (int id : protection.hasTls() ? members : List.<Integer>of()) {
            renewed.put(id, site.renewCertificate(id));
        }
        renewed.forEach((id, next) ->
                await(
                        "server " + id + " shows its new certificate",
                        () -> site.certificate(id).equals(next)));
    }

    private void failOver() throws Exception {
        int leader = leader();
        running.get(leader).destroyForcibly().waitFor();
        awaitWrites();
        start(leader, ServerKind.ZABRA);
        awaitService();
    }

    private void restore() throws Exception {
        members.forEach(id -> running.get(id).destroy());
        for (int id : members) {
            running.get(id).waitFor();
            type(id, "zabra restore --replace zoo.cfg < ../backup.zip");
        }
        for (int id : members) {
            start(id, ServerKind.ZABRA);
        }
    }

    private void start(int id, ServerKind kind) throws IOException {
        Path home = site.home(id);
        ProcessBuilder server =
                kind == ServerKind.ZABRA
                        ? shell(id, START)
                        : site.command(
                                id,
                                JavaCommand.of(
                                        kind,
                                        ServerOptions.defaults(),
                                        site.properties(id),
                                        home.resolve("zoo.cfg").toString()));
        running.put(
                id,
                server.redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        home.resolve("server.log").toFile()))
                        .start());
    }

    /** Curator learns of new servers only from lines with a port without TLS. */
    private void startLoad(String prefix) throws IOException {
        loadOutput = directory.resolve(prefix + ".log");
        String servers = site.connectString(protection.hasTls() ? List.of(1, 2, 3, 4, 5) : members);
        List<String> command =
                JavaCommand.ofTest(
                        CuratorLoad.class,
                        site.clientProperties(Site.CLIENTS),
                        List.of(servers, prefix));
        running.put(
                Site.CLIENTS,
                site.command(Site.CLIENTS, command).redirectOutput(loadOutput.toFile()).start());
    }

    private List<String> printed(String prefix) throws IOException {
        String text = Files.readString(loadOutput, StandardCharsets.ISO_8859_1);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    private Set<String> acknowledged() throws IOException {
        return new HashSet<>(printed(CuratorLoad.ACKNOWLEDGED));
    }

    /** Returns the number of acknowledged writes. */
    private int stopLoadAndVerify(Set<String> earlier) throws Exception {
        Process load = running.get(Site.CLIENTS);
        load.getOutputStream().close();
        load.waitFor();
        assertThat(printed(CuratorLoad.SESSION_LOST)).isEmpty();
        assertThat(printed(CuratorLoad.SERVERS).getFirst().split(",", -1))
                .as("the servers that Curator knows")
                .hasSizeGreaterThanOrEqualTo(members.size());
        for (int id : members) {
            Set<String> lost = acknowledged();
            lost.addAll(earlier);
            type(Site.CLIENTS, "zabra ls /life -s " + site.connectString(List.of(id)))
                    .lines()
                    .forEach(lost::remove);
            assertThat(lost).as("lost on server " + id).isEmpty();
        }
        return acknowledged().size();
    }

    private int leader() throws IOException {
        for (int id : members) {
            if (site.srvr(id).contains("Mode: leader")) {
                return id;
            }
        }
        throw new AssertionError("no leader; see " + directory);
    }

    private void awaitService() throws IOException {
        for (int id : members) {
            await(
                    "server " + id + " serves",
                    () -> {
                        assertThat(running.get(id).isAlive())
                                .as("server %d runs; see %s", id, directory)
                                .isTrue();
                        return site.srvr(id).contains("Mode: ");
                    });
        }
        awaitWrites();
    }

    private void awaitWrites() throws IOException {
        int before = acknowledged().size();
        await("the application writes", () -> acknowledged().size() > before + 1);
    }

    private void await(String what, Callable<Boolean> condition) {
        Await.until(what + "; see " + directory, TIMEOUT, Duration.ofMillis(200), condition);
    }

    private ProcessBuilder shell(int id, String line) {
        ProcessBuilder shell = site.command(id, List.of("bash", "-ec", line));
        Map<String, String> environment = shell.environment();
        environment.clear();
        environment.put("PATH", installed.resolve("bin") + ":/usr/bin:/bin");
        environment.put("LANG", "C.UTF-8");
        environment.put("ZABRA_NO_AOT", "1");
        environment.put("ZOOCFGDIR", site.home(id).toString());
        String cache = Files.exists(aotCache()) ? " -XX:AOTCache=" + aotCache() : "";
        environment.put(
                "JVMFLAGS",
                "-XX:TieredStopAtLevel=1 "
                        + JavaCommand.CHEAP_KEY_STORES
                        + cache
                        + flags(site.properties(id)));
        environment.put("CLIENT_JVMFLAGS", flags(site.clientProperties(id)));
        environment.put("ALL", site.connectString(members));
        return shell;
    }

    private static String flags(Map<String, String> properties) {
        return properties.entrySet().stream()
                .map(each -> " -D" + each)
                .collect(Collectors.joining());
    }

    private String type(int id, String line) throws Exception {
        return run(shell(id, line));
    }

    private static void run(String... words) throws Exception {
        run(new ProcessBuilder(words).redirectErrorStream(true));
    }

    private static String run(ProcessBuilder command) throws Exception {
        Process process = command.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as("%s in %s:%n%s", command.command(), command.directory(), output)
                .isZero();
        return output;
    }
}
