package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StaleCacheTest {
    /** Stands for a server, and says whether a cache can have given it its classes. */
    public static final class Server {
        private Server() {}

        public static void main(String[] args) {
            if (!StaleCache.ranWithout(Server.class, args)) {
                ClassLoader loader = StaleCache.class.getClassLoader();
                System.out.println(
                        ClassLoader.getSystemClassLoader().equals(loader) ? "cache" : "jars");
            }
        }
    }

    private static String start(Path cache, String command) throws Exception {
        Process java =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-Xmx64m",
                                "-XX:SharedArchiveFile=" + cache,
                                command.equals("server")
                                        ? "-Dunused"
                                        : "-Dzabra.aot.commands=" + cache,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Server.class.getName(),
                                command)
                        .redirectErrorStream(true)
                        .start();
        String said = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(java.waitFor()).as(said).isZero();
        return said;
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "get"})
    void aProcessWithACacheOfOtherJarsLoadsItsClassesAgain(String command, @TempDir Path directory)
            throws Exception {
        Path ofTheJdk = Path.of(System.getProperty("java.home"), "lib/server/classes.jsa");
        assumeTrue(Files.exists(ofTheJdk), "needs a JDK with a class archive");
        Path cache = Files.copy(ofTheJdk, directory.resolve("own.jsa"));
        assertThat(start(cache, command)).isEqualTo("cache\n");

        assertThat(cache.toFile().setLastModified(1_000)).isTrue();
        assertThat(start(cache, command))
                .contains(cache + " was made from other jars")
                .endsWith("\njars\n");
    }

    @Test
    void theLastFlagNamesTheCache() {
        assertThat(StaleCache.chosenCache(List.of("-XX:AOTCacheOutput=a"))).isEmpty();
        assertThat(StaleCache.chosenCache(List.of("-XX:SharedArchiveFile=a", "AOTCache=b")))
                .isEqualTo("b");
        assertThat(StaleCache.chosenCache(List.of("-XX:SharedArchiveFile=a:b"))).isEqualTo("b");
    }
}
