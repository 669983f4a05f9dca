package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plants a bug in a copy of the client's source, compiles it, and expects the simulator to find it.
 */
@Tag("soak")
final class PlantedRecipeBugsTest {
    private static final Path SOURCES = Path.of("../zabra-client/src/main/java/zabra/client");
    private static final int SEEDS = 3_000;

    @TempDir Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    pings extend the lease; session/Lease; void onAnswer(Stamp stamp, long now) {; 'void onAnswer(Stamp stamp, long now) { endMillis = stamp.sentMillis() + timeoutMillis * 5 / 8;'; before its znode
                    isHeld ignores the clock; recipes/Grant; contender.driver.nowMillis() < endMillis; true; before its znode
                    readers ignore writers; recipes/Ticket; || other.kind != Kind.READ; ''; one holder|fencing
                    a lost create is forgotten; recipes/Contender; uncertain |= error.isUncertain(); uncertain = false; every lock|no ticket
                    a cache misses deletes between connections; recipes/TreeLoader; toWalk.addAll(znodes.keySet()); ''; converge
                    an uncertain addition is repeated; recipes/Counter; if (error.isUncertain()); if (false); counts once
                    waiting requests outlive the session; session/SessionMachine; requests.failWaiting(ALL, endCode, reason); ''; no future
                    """)
    void isFound(String bug, String file, String right, String wrong, String rule)
            throws Exception {
        Path original = SOURCES.resolve(file + ".java");
        String source = Files.readString(original);
        assertThat(source).containsOnlyOnce(right);
        Path changed =
                Files.writeString(
                        directory.resolve(original.getFileName()), source.replace(right, wrong));
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(
                                        null,
                                        null,
                                        null,
                                        "-d",
                                        directory.toString(),
                                        changed.toString()))
                .isZero();

        List<URL> classPath = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        try (var loader =
                new URLClassLoader(
                        classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            var search =
                    (Supplier<?>)
                            loader.loadClass(Search.class.getName()).getConstructor().newInstance();
            String report = search.get().toString();
            System.out.println(bug + ": " + report);
            assertThat(report).containsPattern(rule);
        }
    }

    /** Reports the first seed that breaks a rule. */
    public static final class Search implements Supplier<String> {
        @Override
        public String get() {
            return LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed ->
                            new Simulation(
                                            SimulationOptions.of(seed)
                                                    .withRecipes(true)
                                                    .withFaultyMillis(10_000))
                                    .run())
                    .filter(outcome -> !outcome.isGood())
                    .map(Outcome::report)
                    .findFirst()
                    .orElse("not found");
        }
    }
}
