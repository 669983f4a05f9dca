package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.condition.OS;
import zabra.interop.ensemble.Namespaces;
import zabra.interop.server.Await;

/** The servers and the commands of the installed archive, on the machines of a {@link Site}. */
final class InstalledEnsemble {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path installed;
    private final Path directory;
    private final Site site;
    private final IntFunction<Map<String, String>> variables;
    private final List<Integer> members = new ArrayList<>(List.of(1, 2, 3));
    private final Map<Integer, Program> servers = new HashMap<>();
    private final List<Program> launched = new ArrayList<>();

    /**
     * @param variables the environment of each machine
     */
    InstalledEnsemble(
            Path installed, Path directory, Site site, IntFunction<Map<String, String>> variables) {
        this.installed = installed;
        this.directory = directory;
        this.site = site;
        this.variables = variables;
    }

    /** {@code -Dinterop.packages} names a directory that {@code bin/package} has filled already. */
    static void install(Path installed) throws IOException {
        Path lib = Path.of(System.getProperty("interop.lib", "../../zabra-cli/target/dist/lib"));
        assumeTrue(OS.LINUX.isCurrentOs() && Files.isDirectory(lib), "needs Linux and mvn verify");
        String home = installed.toString();
        String packages = System.getProperty("interop.packages", home);
        if (packages.equals(home)) {
            Namespaces.run(
                    List.of(
                            "../../bin/package",
                            "--only",
                            "runtime",
                            "--lib",
                            lib.toString(),
                            "--output",
                            home));
        }
        String processor = "aarch64".equals(System.getProperty("os.arch")) ? "arm64" : "x86_64";
        String unpack = "tar -xzf \"$1\"/*-linux-$2.tar.gz -C \"$3\" --strip-components=1";
        Namespaces.run(List.of("bash", "-c", unpack, "unpack", packages, processor, home));
    }

    /** The options of a JVM that set these properties, each after a space. */
    static String flags(Map<String, String> properties) {
        return properties.entrySet().stream()
                .map(each -> " -D" + each)
                .collect(Collectors.joining());
    }

    Site site() {
        return site;
    }

    List<Integer> members() {
        return List.copyOf(members);
    }

    List<Integer> membersWithLeaderLast() throws IOException {
        int leader = leader();
        return members.stream().sorted(Comparator.comparing(each -> each == leader)).toList();
    }

    void addMember(int id) {
        members.add(id);
    }

    void removeMember(int id) {
        members.remove(Integer.valueOf(id));
    }

    /** The server that was started last on that machine. */
    Program server(int id) {
        return servers.get(id);
    }

    void start(int id) throws IOException {
        start(id, shell(id, "exec zkServer.sh start-foreground"));
    }

    void start(int id, ProcessBuilder server) throws IOException {
        servers.put(id, launch(server, "server.log"));
    }

    /** The log lies in the directory of the command's machine. */
    Program launch(ProcessBuilder command, String log) throws IOException {
        Program program = new Program(command, command.directory().toPath().resolve(log));
        launched.add(program);
        return program;
    }

    List<Program> endedByThemselves() {
        return launched.stream().filter(Program::hasEndedByItself).toList();
    }

    int leader() throws IOException {
        for (int id : members) {
            if (site.srvr(id).contains("Mode: leader")) {
                return id;
            }
        }
        throw new AssertionError("no leader; see " + directory);
    }

    void awaitServers() {
        for (int id : members) {
            await(
                    "server " + id + " serves",
                    () -> {
                        assertThat(server(id).process().isAlive())
                                .as("server %d runs; see %s", id, directory)
                                .isTrue();
                        return site.srvr(id).contains("Mode: ");
                    });
        }
    }

    void await(String what, Callable<Boolean> condition) {
        Await.until(what + "; see " + directory, TIMEOUT, Duration.ofMillis(200), condition);
    }

    /** {@code $ALL} is the connect string of the members. */
    ProcessBuilder shell(int id, String line) {
        ProcessBuilder shell = site.command(id, List.of("bash", "-ec", line));
        Map<String, String> environment = shell.environment();
        environment.clear();
        environment.put("PATH", installed.resolve("bin") + ":/usr/bin:/bin");
        environment.put("LANG", "C.UTF-8");
        environment.put("ZOOCFGDIR", site.home(id).toString());
        environment.put("CLIENT_JVMFLAGS", flags(site.clientProperties(id)));
        environment.put("ALL", site.connectString(members));
        environment.putAll(variables.apply(id));
        return shell;
    }

    Result attempt(int id, String line) throws IOException, InterruptedException {
        return Result.of(shell(id, line), id + "$ " + line, directory);
    }

    /** Runs a command that must succeed, and returns its output. */
    String type(int id, String line) throws IOException, InterruptedException {
        Result result = attempt(id, line);
        assertThat(result.exitCode())
                .as("%s in %s:%n%s", line, site.home(id), result.output())
                .isZero();
        return result.output();
    }

    void end() throws Exception {
        for (Program program : launched) {
            program.kill();
        }
        site.close();
    }
}
