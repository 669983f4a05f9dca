package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The memory of a backup does not depend on the number of its objects. */
@Tag("slow")
final class LongSeriesTest {
    private static final int PIECES = 200_000;
    private static final String SERIES = Series.nameOf("one", Instant.EPOCH);

    /** Makes up the keys of a series with two snapshots near its end, and counts deletions. */
    private static final class LongStore implements ObjectStore {
        private int deleted;

        @Override
        public void scanSizes(String prefix, Visitor<Entry> visitor) throws IOException {
            if ((SERIES + "/v1_log").startsWith(prefix)) {
                for (long zxid = 0; zxid < PIECES; zxid++) {
                    visitor.visit(
                            new Entry(
                                    new Piece(SERIES, Piece.LOG, zxid, zxid + 1, zxid, 0).key(),
                                    1));
                }
            }
            for (int zxid = PIECES - 2; zxid < PIECES; zxid++) {
                String file = "snapshot." + Integer.toHexString(zxid);
                String key = new Piece(SERIES, file, 0, 1, zxid, 0).key();
                if (key.startsWith(prefix)) {
                    visitor.visit(new Entry(key, 1));
                }
            }
        }

        @Override
        public void delete(String key) {
            deleted++;
        }

        @Override
        public void put(String key, ByteBuffer bytes) throws IOException {
            throw new IOException("unexpected upload");
        }

        @Override
        public boolean exists(String key) {
            return true;
        }

        @Override
        public byte[] get(String key) throws IOException {
            throw new IOException("unexpected download");
        }

        @Override
        public String describe(String key) {
            return key;
        }
    }

    public static void main(String[] args) throws IOException {
        LongStore store = new LongStore();
        var settings = new ContinuousBackup.Settings(store, "one", Optional.of(Duration.ofDays(1)));
        Retention retention =
                new Retention(settings, _ -> {}, new BackupMetrics(() -> Instant.EPOCH, _ -> {}));
        var all = Retention.list(settings);
        retention.run(all, all.getFirst(), Instant.EPOCH.plus(Duration.ofDays(2)));
        System.out.print(store.deleted);
    }

    @Test
    void isListedAndDeletedInAHeapThatCannotHoldItsKeys() throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx8m",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                LongSeriesTest.class.getName())
                        .redirectErrorStream(true)
                        .start();
        assertThat(process.inputReader().readAllAsString()).endsWith("" + (PIECES - 3));
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void aDirectoryIsListedInOrderPageByPage(@TempDir Path root) throws IOException {
        Path series = Files.createDirectory(root.resolve(SERIES));
        for (String name : "e a d b f c".split(" ", -1)) {
            Files.createFile(series.resolve(name));
        }
        for (int page = 1; page <= 7; page++) {
            assertThat(new DirectoryStore(root, page).list(""))
                    .map(key -> key.substring(SERIES.length() + 1))
                    .containsExactly("a", "b", "c", "d", "e", "f");
        }
    }
}
