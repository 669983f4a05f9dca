package zabra.interop.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;

/** Our tools and the reference's say the same of the same files. */
final class FileToolsTest {
    private static final String REFERENCE = "org.apache.zookeeper.server.";
    private static final String LOG = REFERENCE + "persistence.TxnLogToolkit";
    private static final int HEAP_MIB = 200;

    /** U+202F in UTF-8, as it is read here. */
    private static final String NARROW_SPACE = "\u00e2\u0080\u00af";

    @TempDir Path directory;

    private static List<String> lines(String mainClass, Object... arguments) throws Exception {
        List<String> words = Arrays.stream(arguments).map(Object::toString).toList();
        Process process =
                new ProcessBuilder(JavaCommand.of(mainClass, Map.of(), HEAP_MIB, words))
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        // Data of znodes is any bytes.
        String said =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(process.waitFor()).as("%s: %s", words, said).isZero();
        // Java 17, with which people run ZooKeeper, has a plain space before PM.
        return said.replace(NARROW_SPACE, " ").lines().toList();
    }

    private static List<String> ours(Object... arguments) throws Exception {
        // Like ZooKeeper 3.9, Zabra prints a quote before a deleted path. 3.10 does not.
        return lines("zabra.cli.Main", arguments).stream()
                .map(line -> line.replace(" delete '/", " delete /"))
                .toList();
    }

    @Test
    void printAndMendAlike() throws Exception {
        Path files;
        ServerOptions options = ServerOptions.defaults().with("extendedTypesEnabled", "true");
        try (ServerProcess server = ServerProcess.start(ServerKind.REFERENCE, directory, options)) {
            Population.fill(server.port(), "/one");
            server.stop();
            // A server that starts writes a snapshot of what it found.
            server.start(ServerKind.REFERENCE, options);
            server.stop();
            files = server.versionDirectory();
        }
        Path log = files.resolve("log.1");
        assertThat(withoutMultis(ours("log", log))).isEqualTo(withoutMultis(lines(LOG, log)));

        damage(log);
        assertThat(withoutMultis(ours("log", log)))
                .anyMatch(line -> line.startsWith("CRC ERROR"))
                .isEqualTo(withoutMultis(lines(LOG, log)));
        Path fixed = files.resolve("log.1.fixed");
        List<String> said = lines(LOG, "-r", "-y", log);
        byte[] theirs = Files.readAllBytes(fixed);
        Files.delete(fixed);
        assertThat(ours("log", "-r", "-y", log)).isEqualTo(said);
        // Theirs has more zeros behind the data.
        byte[] written = Files.readAllBytes(fixed);
        assertThat(written).isEqualTo(Arrays.copyOf(theirs, written.length));

        Path snapshot = newestSnapshot(files);
        assertThat(ours("snapshot", snapshot))
                .containsExactlyInAnyOrderElementsOf(
                        lines(REFERENCE + "SnapshotFormatter", snapshot));
        assertThat(ours("snapshot", "--summary", "/", snapshot))
                .containsExactlyInAnyOrderElementsOf(
                        lines(REFERENCE + "SnapshotRecursiveSummary", snapshot, "/", 0));

        Path first = files.resolve("snapshot.0");
        assertThat(ours("snapshot", "--compare", snapshot, "--bytes", 9, "--nodes", 1, first))
                .isEqualTo(
                        lines(
                                        REFERENCE + "SnapshotComparer",
                                        "-l",
                                        first,
                                        "-r",
                                        snapshot,
                                        "-b",
                                        9,
                                        "-n",
                                        1)
                                .stream()
                                .filter(line -> !line.matches("Successfully.*|.* in .* seconds"))
                                .toList());
    }

    /** The reference prints the parts of a multi as raw bytes; ours can be read. */
    private static List<String> withoutMultis(List<String> lines) {
        List<String> rest = new ArrayList<>();
        boolean inside = false;
        for (String line : lines) {
            // Each transaction but the last line begins with its date.
            if (line.contains(" session 0x") || line.startsWith("EOF reached")) {
                inside = line.contains(" multi ");
            }
            if (!inside) {
                rest.add(line);
            }
        }
        return rest;
    }

    /** Changes the data of the first znode. */
    private static void damage(Path log) throws IOException {
        byte[] begin = new byte[4096];
        try (RandomAccessFile bytes = new RandomAccessFile(log.toFile(), "rw")) {
            bytes.readFully(begin);
            bytes.seek(new String(begin, StandardCharsets.ISO_8859_1).indexOf("root"));
            bytes.write('R');
        }
    }

    private static Path newestSnapshot(Path files) throws IOException {
        try (Stream<Path> all = Files.list(files)) {
            return all.filter(path -> path.getFileName().toString().startsWith("snapshot."))
                    .max((one, other) -> Long.compare(zxid(one), zxid(other)))
                    .orElseThrow();
        }
    }

    private static long zxid(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring(9), 16);
    }
}
