package zabra.tools.aot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CacheFileTest {
    private static final String NEW = "zabra-1-2_-UseCompressedOops.jsa";

    @TempDir private Path directory;

    @Test
    void theNameGivesTheFlagsAndTheKind() {
        CacheFile cache =
                new CacheFile(
                        Path.of("/a_b/zabra-1-2_-UseCompressedOops_ObjectAlignmentInBytes=16.jsa"));
        assertThat(cache.layoutFlags())
                .containsExactly("-XX:-UseCompressedOops", "-XX:ObjectAlignmentInBytes=16");
        assertThat(cache.isLinked()).isFalse();

        CacheFile usual = new CacheFile(Path.of("zabra-1-2.aot"));
        assertThat(usual.layoutFlags()).isEmpty();
        assertThat(usual.isLinked()).isTrue();
        assertThat(usual.hasJarsOf(cache)).isTrue();
        assertThat(usual.hasJarsOf(new CacheFile(Path.of("zabra-1-22.aot")))).isFalse();
    }

    @Test
    void cachesOfOtherJarsGoFirstAndThenThoseOfOtherFlags() throws IOException {
        List<String> lasting =
                List.of(
                        NEW,
                        "zabra-1-2.aot",
                        "zabra-1-2_znodes.aot",
                        "zabra-1-2_commands.aot",
                        "zabra-cli.jar");
        for (String name : lasting) {
            Files.createFile(directory.resolve(name));
        }
        for (String name :
                List.of(
                        "zabra-1-2.jsa",
                        "zabra-3-4.aot",
                        "zabra-3-4_znodes.aot",
                        "zabra-3-4.jsa.log")) {
            Files.createFile(directory.resolve(name));
        }
        CacheFile cache = new CacheFile(directory.resolve(NEW));

        cache.removeOutdated();
        assertThat(directory.toFile().list())
                .hasSize(lasting.size() + 1)
                .containsAll(lasting)
                .contains("zabra-1-2.jsa");
        cache.removeUnused();
        assertThat(directory.toFile().list()).containsExactlyInAnyOrderElementsOf(lasting);
    }

    @Test
    void anArchiveOfTheUserStays() throws IOException {
        Path own = Files.createFile(directory.resolve("zabra-server.jsa"));
        CacheFile cache = new CacheFile(directory.resolve(NEW));
        cache.removeOutdated();
        cache.removeUnused();
        assertThat(own).exists();
    }

    /** Only Linux shows the command lines. */
    @Test
    void theCacheOfARunningServerStays() throws Exception {
        Path used = Files.createFile(directory.resolve("zabra-5-6.jsa"));
        Process server =
                new ProcessBuilder("sh", "-c", "read -r line", "-Dzabra.aot=" + used).start();
        try {
            new CacheFile(directory.resolve(NEW)).removeUnused();
            assertThat(Files.exists(used)).isEqualTo(Files.exists(Path.of("/proc/self/cmdline")));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    /** No command line names this cache, as if its server ran on another machine. */
    @Test
    void aKeptCacheStays() throws IOException {
        Path used = Files.createFile(directory.resolve("zabra-7-8.jsa"));
        new CacheFile(used).keep();
        new CacheFile(directory.resolve(NEW)).removeOutdated();
        assertThat(used).exists();
    }

    @Test
    void aJarIsTheModelForTheOwnerAndModeOfACache(@TempDir Path lib) throws IOException {
        CacheFile cache = new CacheFile(lib.resolve("zabra-1.aot"));
        assertThat(cache.jarBeside()).isEmpty();

        Path jar = Files.createFile(lib.resolve("a.jar"));

        assertThat(cache.jarBeside()).contains(jar);
    }
}
