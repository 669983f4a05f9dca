package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.cli.org.apache.zookeeper.server.quorum.QuorumPeerMain;
import zabra.cli.training.Training;
import zabra.server.data.OwnerProcess;

/** {@code bin/zabra}, with a {@code java} that only tells its arguments, one a line. */
final class LauncherTest {
    private static final String OURS = "-XX:MaxRAMPercentage=50";

    private final Map<String, String> environment = new HashMap<>();

    @TempDir private Path directory;
    private Path home;

    /** The layout of a release, in a folder with a blank. */
    @BeforeEach
    void install() throws IOException {
        home = directory.toRealPath().resolve("my zabra");
        for (String each : List.of("bin", "lib", "jre/bin")) {
            Files.createDirectories(home.resolve(each));
        }
        Scripts.install(home, "zabra", "zkCli.sh", "zkEnv.sh");
        Files.writeString(home.resolve("lib/zabra-cli.jar"), "");
        Files.writeString(home.resolve("jre/release"), "JAVA_VERSION=\"25.0.3\"\n");
        script(home.resolve("jre/bin/java"), "for each; do echo \"$each\"; done");
    }

    private static void script(Path file, String line) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + line + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private record Outcome(int code, List<String> lines) {}

    /** Runs it with nothing in its environment but a path and what the test put there. */
    private Outcome run(String... arguments) throws IOException, InterruptedException {
        return start("zabra", arguments);
    }

    private Outcome start(String program, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(home.resolve("bin").resolve(program).toString())
                        .redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().put("PATH", Scripts.PATH);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), said.lines().toList());
    }

    private List<String> server() throws IOException, InterruptedException {
        Outcome outcome = run("server", "zoo.cfg");
        assertThat(outcome.code()).as("%s", outcome.lines()).isZero();
        return outcome.lines();
    }

    @Test
    void needsNoHomeDirectoryAndMindsNoBlank() throws Exception {
        String jar = home.toRealPath() + "/lib/zabra-cli.jar";
        assertThat(server())
                .endsWith("-cp", jar, QuorumPeerMain.class.getName(), "server", "zoo.cfg")
                .contains("-XX:+UseG1GC", "-XX:MaxNewSize=128m", OURS);
    }

    @Test
    void namesTheJarsInSortedOrderBeforeThoseOfTheUser() throws Exception {
        Path lib = home.toRealPath().resolve("lib");
        for (String jar : List.of("b.jar", "C.jar", "a.jar")) {
            Files.createFile(lib.resolve(jar));
        }
        environment.put("CLASSPATH", "/own.jar");
        String sorted = "@/C.jar:@/a.jar:@/b.jar:@/zabra-cli.jar:/own.jar";
        assertThat(server()).containsSequence("-cp", sorted.replace("@", lib.toString()));
    }

    @Test
    void onlyAServerShowsZooKeepersClassInTheProcessList() throws Exception {
        String name = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
        assertThat(server()).contains(name, "zabra.cli.Main");
        assertThat(QuorumPeerMain.class.getName()).endsWith("." + name);
        assertThat(run("server", "--check", "zoo.cfg").lines()).doesNotContain(name);
        assertThat(run("shell").lines()).doesNotContain(name);
    }

    @Test
    void aBackupCanStartProgramsAfterAnUpdateOfJava() throws Exception {
        assertThat(run("backup", "--to=store", "data").lines())
                .contains(
                        "-Djdk.lang.Process.launchMechanism=FORK",
                        "-Dzabra.launcher=" + home + "/bin/zabra");
    }

    @Test
    void aCommandNeedsNoFileForJps() throws Exception {
        assertThat(run("export").lines()).contains("-XX:+PerfDisableSharedMem");
        assertThat(server()).doesNotContain("-XX:+PerfDisableSharedMem");
    }

    @Test
    void aStarInTheFlagsIsNoPatternOfFiles() throws Exception {
        environment.put("SERVER_JVMFLAGS", "-cp /*");
        assertThat(server()).contains("/*");
    }

    @Test
    void zabraDoesNotTakeItsOwnServerForAZooKeeper() throws Exception {
        assertThat(new OwnerProcess(1, server()).isZooKeeper()).isFalse();
    }

    @Test
    void theHeapInMegabytesIsThatOfTheServerAlone() throws Exception {
        environment.put("ZK_SERVER_HEAP", "300");
        assertThat(server()).contains("-Xmx300m").doesNotContain(OURS);
        assertThat(run("version").lines()).doesNotContain("-Xmx300m");
    }

    @Test
    void zooKeepersNameForTheShellTakesItsHeapAndFlags() throws Exception {
        environment.put("ZK_CLIENT_HEAP", "99");
        environment.put("CLIENT_JVMFLAGS", "-Dc=4");
        assertThat(start("zkCli.sh", "-server", "zk:1", "get", "/a b").lines())
                .contains("-Xmx99m", "-Dc=4")
                .endsWith("zabra.cli.Main", "shell", "-server", "zk:1", "get", "/a b");
    }

    /** Stands for a command whose data does not fit into the heap. */
    static final class FillsTheHeap {
        private FillsTheHeap() {}

        public static void main(String[] args) {
            System.out.println(new long[100_000_000].length);
        }
    }

    @Test
    void aFullHeapIsReportedWithAdviceAndAsJson() throws Exception {
        environment.put("REAL_JAVA", ProcessHandle.current().info().command().orElseThrow());
        environment.put("TEST_CLASSES", System.getProperty("java.class.path"));
        environment.put("MAIN", FillsTheHeap.class.getName());
        script(
                home.resolve("jre/bin/java"),
                """
                for each; do shift; case $each in -XX:*) set -- "$@" "$each" ;; esac; done
                exec "$REAL_JAVA" "$@" -Xmx16m -cp "$TEST_CLASSES" "$MAIN" 2>"$ERRORS"
                """);
        Path errors = directory.resolve("errors");
        environment.put("ERRORS", errors.toString());

        Outcome outcome = run("verify", "data", "--json");
        assertThat(outcome.code()).isEqualTo(137);
        assertThat(outcome.lines()).singleElement().asString().startsWith("{\"error\":\"FAILED\"");
        assertThat(errors).content().contains("zabra: the heap is full", "CLIENT_JVMFLAGS=-Xmx");
    }

    @Test
    void theSimulatorsCodeIsCompiledLikeTheServers() throws Exception {
        String limit = "-XX:FreqInlineSize=150";
        assertThat(server()).contains(limit);
        assertThat(run("simulate").lines()).contains(limit);
        assertThat(run("version").lines()).doesNotContain(limit);
    }

    @Test
    void noGcLogGoesIntoAnArchive() throws Exception {
        environment.put("JVMFLAGS", "-Xlog:gc -Xmx1g");
        assertThat(run("backup", "data").lines()).contains("-Xmx1g").doesNotContain("-Xlog:gc");
        assertThat(run("backup", "data", "--to", "store").lines()).contains("-Xlog:gc");
        assertThat(run("backup", "--to=store", "data").lines()).contains("-Xlog:gc");
    }

    @Test
    void flagsMayStandOnSeveralLinesAndTheServersComeLast() throws Exception {
        environment.put("JVMFLAGS", "-Da=1\n  -Db=2\n");
        environment.put("SERVER_JVMFLAGS", "-Da=3");
        environment.put("CLIENT_JVMFLAGS", "-Dc=4");
        assertThat(server()).containsSubsequence("-Da=1", "-Db=2", "-Da=3").doesNotContain("-Dc=4");
        assertThat(run("ls", "/").lines())
                .containsSubsequence("-Da=1", "-Db=2", "-Dc=4")
                .doesNotContain("-Da=3");
    }

    /** The JVM ends where two collectors are chosen, wherever it reads them. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "JVMFLAGS",
                "SERVER_JVMFLAGS",
                "JDK_JAVA_OPTIONS",
                "JAVA_TOOL_OPTIONS",
                "_JAVA_OPTIONS"
            })
    void whatSomebodyElseChoosesReplacesOurs(String variable) throws Exception {
        environment.put(variable, "-XX:+UseZGC -XX:MaxRAMPercentage=70");
        assertThat(server())
                .doesNotContain("-XX:+UseG1GC", "-XX:MaxNewSize=128m", OURS)
                .doesNotContain("-XX:+UseSerialGC");

        environment.put(variable, "-XX:NewSize=1m");
        assertThat(server()).contains("-XX:+UseG1GC", OURS).doesNotContain("-XX:MaxNewSize=128m");

        assertThat(server()).contains("-XX:FreqInlineSize=150");
        environment.put(variable, "-XX:InlineSmallCode=2500");
        assertThat(server()).contains(OURS).doesNotContain("-XX:FreqInlineSize=150");
    }

    /** The real JVM answers the launcher's question about the layout of objects. */
    private void askRealJvm() throws IOException {
        environment.put("REAL_JAVA", ProcessHandle.current().info().command().orElseThrow());
        script(
                home.resolve("jre/bin/java"),
                """
                [ "$1" != -XX:+PrintCommandLineFlags ] || exec "$REAL_JAVA" "$@"
                for each; do echo "$each"; done
                """);
    }

    private static Path wanted(List<String> arguments) {
        String property = "-Dzabra.aot=";
        return arguments.stream()
                .filter(line -> line.startsWith(property))
                .map(line -> Path.of(line.substring(property.length())))
                .findFirst()
                .orElseThrow();
    }

    private String makeCache() throws Exception {
        return "-XX:SharedArchiveFile=" + Files.writeString(wanted(run("aot").lines()), "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-Xmx1g -Dcom.sun.management.jmxremote | .aot",
                "-Xmx40g | _-UseCompressedOops.aot",
                "-Xmx40g -Xmx1g | .aot",
                "-Xmx1g -XX:+UseZGC | _-UseCompressedOops.jsa",
                "-Xmx40g -XX:ObjectAlignmentInBytes=16 | _ObjectAlignmentInBytes=16.aot",
                "-Xmx1g --add-opens java.base/java.nio=ALL-UNNAMED | .jsa",
                "-Xmx1g -javaagent:other.jar | .jsa",
                "-Xmx40g -agentlib:jdwp | _-UseCompressedOops.jsa"
            })
    void theFlagsChooseTheCacheWhereverTheyStand(String flags, String ending) throws Exception {
        askRealJvm();
        Path file = Files.writeString(home.resolveSibling("flags"), "# -Xshare:off\n" + flags);
        for (String each : List.of(flags, "@" + file, "-XX:VMOptionsFile=" + file)) {
            environment.put("SERVER_JVMFLAGS", each);
            Path cache = wanted(server());
            assertThat(cache.getFileName().toString().replaceFirst("zabra-\\d+-\\d+", ""))
                    .as(each)
                    .isEqualTo(ending);
            assertThat(wanted(run("aot").lines())).isEqualTo(cache);
        }
    }

    @Test
    void theTrainingRunsNoAgent() throws Exception {
        environment.put("JVMFLAGS", "-javaagent:a.jar");
        assertThat(run("aot").lines()).doesNotContain("-javaagent:a.jar");
    }

    @Test
    void agentsThatChangeNoClassKeepTheAotCache() throws Exception {
        String modules = "--add-modules=java.instrument,jdk.management.agent";
        makeCache();
        assertThat(server()).as("a Java without these modules").doesNotContain(modules);

        Files.writeString(
                home.resolve("jre/release"),
                "JAVA_VERSION=\"25.0.4\"\nMODULES=\"java.instrument jdk.management.agent\"\n");
        String cache = makeCache();
        assertThat(run("aot").lines()).contains("-Dzabra.aot.flag=" + modules);
        Path agent = home.resolveSibling("agent.jar");
        environment.put("SERVER_JVMFLAGS", "-javaagent:" + agent + "=7071:a.yaml");
        for (String entry :
                List.of(
                        "io/prometheus/jmx/JavaAgent.class",
                        "org/jolokia/jvmagent/JvmAgent.class")) {
            Files.writeString(agent, entry);
            assertThat(server()).contains(cache, modules);
        }

        Files.writeString(agent, "another/Agent.class");
        assertThat(server()).doesNotContain(cache);
        environment.remove("SERVER_JVMFLAGS");
        environment.put("JDK_JAVA_OPTIONS", "'-javaagent:a.jar'");
        assertThat(server()).doesNotContain(cache);
    }

    @Test
    void anAotCacheIsUsedUnlessAnotherArchiveIsChosen() throws Exception {
        assertThat(server()).contains("-Dzabra.aot.missing=true");
        String cache = makeCache();
        assertThat(server())
                .contains(cache, "-XX:+VerifySharedSpaces")
                .doesNotContain("-Dzabra.aot.missing=true");
        environment.put("JAVA_TOOL_OPTIONS", "-Xshare:off");
        assertThat(server())
                .doesNotContain(cache)
                .filteredOn(line -> line.contains("zabra.aot"))
                .containsExactly("-Dzabra.aot.declined=-Xshare:off");

        environment.clear();
        Path file = Files.writeString(home.resolveSibling("flags"), "-Xss1m -Xshare:off\n");
        for (String prefix : List.of("@", "-XX:VMOptionsFile=")) {
            environment.put("SERVER_JVMFLAGS", prefix + file);
            assertThat(server()).as(prefix).doesNotContain(cache);
        }

        environment.clear();
        Files.writeString(home.resolve("jre/release"), "JAVA_VERSION=\"25.0.4\"\n");
        assertThat(server()).as("another Java").contains("-Dzabra.aot.missing=true");
    }

    @Test
    void aCommandTakesItsCacheOnlyIfTheCacheExistsAndFitsTheFlags() throws Exception {
        askRealJvm();
        String stem = wanted(server()).toString().replace(".aot", "");
        String small = "-XX:SharedArchiveFile=" + stem + "_znodes.aot";
        assertThat(run("get", "/a").lines()).noneMatch(line -> line.contains("aot"));

        Files.createFile(Path.of(stem + "_znodes.aot"));
        Files.createFile(Path.of(stem + "_commands.aot"));
        assertThat(run("status").lines())
                .contains("-XX:SharedArchiveFile=" + stem + "_commands.aot");
        environment.put("CLIENT_JVMFLAGS", "-Xmx1g");
        assertThat(run("get", "/a").lines())
                .contains(
                        small,
                        "-XX:+VerifySharedSpaces",
                        "-Dzabra.aot.commands=" + stem + "_znodes.aot");
        for (String flag : List.of("-Xmx40g", "-XX:+UseZGC", "-javaagent:a.jar", "-Xshare:off")) {
            environment.put("CLIENT_JVMFLAGS", flag);
            assertThat(run("get", "/a").lines()).as(flag).doesNotContain(small);
        }

        environment.clear();
        Files.writeString(home.resolve("lib/zabra-cli.jar"), "another release");
        assertThat(run("get", "/a").lines()).noneMatch(line -> line.contains("aot"));
    }

    /** The owner of a link could change it after the launcher has looked at the directory. */
    @Test
    void theJvmGetsAPrivateCacheWithoutLinks() throws Exception {
        environment.put("XDG_CACHE_HOME", directory.toString());
        Path real = Files.createDirectory(directory.toRealPath().resolve("real"));
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(directory.resolve("zabra"), real);
        Path cache = Files.createFile(real.resolve(wanted(server()).getFileName()));
        assertThat(server()).contains("-XX:SharedArchiveFile=" + cache);
    }

    @Test
    void aPrivateCacheIsUsedOnlyIfNobodyElseCanWriteItsDirectory() throws Exception {
        environment.put("HOME", directory.toString());
        Path own = Files.createDirectories(directory.toRealPath().resolve(".cache/zabra"));
        Path cache = Files.createFile(own.resolve(wanted(server()).getFileName()));
        for (String mode : List.of("rwxr-xr-x", "rwxrwxr-x", "rwxr-xrwx")) {
            Files.setPosixFilePermissions(own, PosixFilePermissions.fromString(mode));
            assertThat(server().contains("-XX:SharedArchiveFile=" + cache))
                    .as(mode)
                    .isEqualTo(mode.equals("rwxr-xr-x"));
        }
    }

    @Test
    void interruptedBuildIsNotReportedAsFailed() throws Exception {
        Files.createFile(home.resolve("pom.xml"));
        script(home.resolve("bin/maven"), "exit 130");
        Outcome interrupted = run("version");
        assertThat(interrupted.code()).isEqualTo(130);
        assertThat(interrupted.lines()).noneMatch(line -> line.contains("failed"));

        script(home.resolve("bin/maven"), "exit 1");
        Outcome failed = run("version");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.lines().getLast()).contains("the build failed");
    }

    @Test
    void aChangedCheckoutThatCannotBeBuiltSaysHowToRunWhatWasBuilt() throws Exception {
        Files.createFile(home.resolve("pom.xml"));
        Path target = home.resolve("zabra-cli/target");
        Files.createDirectories(target.resolve("dist/lib"));
        // Root may write everywhere, but not into this.
        Files.createDirectories(target.resolve(".build.lock"));
        assertThat(run("version").lines().getFirst()).contains("not built yet", target.toString());

        Path built = Files.createFile(target.resolve("dist/built"));
        Files.setLastModifiedTime(built, FileTime.from(Instant.EPOCH));
        Outcome changed = run("version");
        assertThat(changed.code()).isEqualTo(1);
        assertThat(String.join("\n", changed.lines())).contains("changed", "ZABRA_NO_BUILD=1");

        environment.put("ZABRA_NO_BUILD", "1");
        Path jar = Files.createFile(target.resolve("dist/lib/zabra-cli.jar"));
        assertThat(run("version").lines())
                .endsWith("-cp", jar.toRealPath().toString(), "zabra.cli.Main", "version");
    }

    @Test
    void theValueOfAFlagChoosesNothing() throws Exception {
        String cache = makeCache();
        environment.put("SERVER_JVMFLAGS", "-XX:HeapDumpPath=/Archive/AOT/NewSize -Da=NewRatio");

        assertThat(server()).contains(cache, "-XX:MaxNewSize=128m");
    }

    @Test
    void anotherJarNeedsAnotherCache() throws Exception {
        Path first = wanted(server());
        Path jar = home.resolve("lib/zabra-cli.jar");
        Files.setLastModifiedTime(
                jar, FileTime.from(Files.getLastModifiedTime(jar).toInstant().plusSeconds(1)));

        assertThat(wanted(server())).isNotEqualTo(first);
    }

    @Test
    void noProcessOfATrainingLooksLikeAServer() throws Exception {
        List<String> trainer = run("aot").lines();
        environment.put("JVMFLAGS", "-Dzabra.aot.trainer=1");

        for (List<String> arguments : List.of(trainer, server())) {
            assertThat(arguments).contains(Training.class.getName(), "-XX:+PerfDisableSharedMem");
            assertThat(String.join(" ", arguments))
                    .doesNotContain("QuorumPeerMain", "zabra.cli.Main");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "LANG, LANG=de_DE.UTF-8 LC_CTYPE=C LC_MESSAGES=C",
        "LC_ALL, LANG=de_DE.UTF-8 LC_MESSAGES=C",
        "LC_MESSAGES, LC_CTYPE=C LC_MESSAGES=C"
    })
    void javaGetsEnglishErrorsAndTheRestOfTheLocale(String variable, String expected)
            throws Exception {
        script(home.resolve("jre/bin/java"), "env");
        environment.putAll(Map.of(variable, "de_DE.UTF-8", "LANGUAGE", "de", "LC_CTYPE", "C"));
        assertThat(server())
                .filteredOn(line -> line.matches("(LANG|LC_).*"))
                .containsExactlyInAnyOrder(expected.split(" ", -1));
    }

    /** The JVM judges its flags together. The excepted flags choose only where output goes. */
    @Test
    void theTrialAndTheCheckAddNoFlagOfTheJvmToThoseOfTheServer() throws Exception {
        List<String> allowed = new ArrayList<>(server());
        allowed.addAll(List.of("-XX:+DisplayVMOutputToStderr", "-XX:+PerfDisableSharedMem"));
        List<String> check = run("check", "zoo.cfg").lines();
        environment.put("ZABRA_CHECK_START", "yes");
        for (List<String> lines : List.of(check, server())) {
            assertThat(lines)
                    .filteredOn(line -> line.startsWith("-XX:"))
                    .isNotEmpty()
                    .isSubsetOf(allowed);
        }
    }
}
