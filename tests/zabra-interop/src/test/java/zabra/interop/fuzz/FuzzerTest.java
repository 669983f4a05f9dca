package zabra.interop.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs Jazzer on each target, in a JVM with a small heap. {@code -Dfuzz.seconds} is the time for
 * each, and {@code -Dfuzz.only} a part of the name of those to run.
 *
 * <p>A target is a test class beside its decoder, with the static methods {@code seeds} and {@code
 * fuzzerTestOneInput}. Its corpus, its log and the inputs that failed are in {@code target/fuzz}.
 * The next run continues with that corpus.
 */
@Tag("soak")
final class FuzzerTest {
    private static final Pattern NEEDED =
            Pattern.compile(
                    "(test-)?classes|zabra|jazzer|assertj|junit|opentest4j|slf4j|logback|jackson-core|jctools|snappy|netty-pkitesting");

    /**
     * Jazzer scans its whole class path. With all libraries of this module, that fills the heap.
     */
    private static String needed(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> NEEDED.matcher(new File(entry).getName()).lookingAt())
                .collect(Collectors.joining(File.pathSeparator));
    }

    @ParameterizedTest
    @CsvSource({
        "zabra-peer, zabra.peer.ClientFramesFuzzTest",
        "zabra-protocol, zabra.protocol.quorum.QuorumPacketsFuzzTest",
        "zabra-server, zabra.server.LogFuzzTest",
        "zabra-server, zabra.server.SnapshotFuzzTest",
        "zabra-server, zabra.server.config.ZooCfgFuzzTest",
        "zabra-network, zabra.network.tls.PemFuzzTest"
    })
    void theFuzzerFindsNothing(String module, String target) throws Exception {
        Assumptions.assumeTrue(target.contains(System.getProperty("fuzz.only", "")));
        Path classes = Path.of("../..", module, "target", "test-classes").toRealPath();
        Path directory = Path.of("target", "fuzz", target).toAbsolutePath();

        Path log = directory.resolve("log");
        Path corpus = Files.createDirectories(directory.resolve("corpus"));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
        Process seeds =
                new ProcessBuilder(
                                java,
                                "-cp",
                                classPath,
                                Seeds.class.getName(),
                                target,
                                corpus.toString())
                        .directory(Path.of("../..", module).toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        assertThat(seeds.waitFor()).as("writing the seeds; see %s", log).isZero();
        Process jazzer =
                new ProcessBuilder(
                                java,
                                "-Xmx128m",
                                "-XX:+UseSerialGC",
                                "-XX:-OmitStackTraceInFastThrow",
                                "-XX:+EnableDynamicAgentLoading",
                                "--enable-native-access=ALL-UNNAMED",
                                "-Djava.io.tmpdir="
                                        + Files.createDirectories(directory.resolve("files")),
                                "-cp",
                                needed(classPath),
                                "com.code_intelligence.jazzer.Jazzer",
                                "--target_class=" + target,
                                "--instrumentation_includes=zabra.**",
                                "--custom_hook_includes=zabra.**",
                                "--keep_going=50",
                                "-max_total_time=" + Integer.getInteger("fuzz.seconds", 600),
                                "-max_len=16384",
                                "-timeout=120",
                                "-print_final_stats=1",
                                "corpus")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            int exitCode = jazzer.waitFor();
            assertThat(Files.readAllLines(log, StandardCharsets.ISO_8859_1))
                    .filteredOn(line -> line.startsWith("== Java Exception"))
                    .as("findings in %s", log)
                    .isEmpty();
            assertThat(exitCode).as("the exit code; see %s", log).isZero();
        } finally {
            jazzer.destroyForcibly();
        }
    }
}
