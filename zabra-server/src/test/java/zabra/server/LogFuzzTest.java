package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;
import zabra.storage.SimulatedDisk;
import zabra.storage.Snapshots;

/**
 * The fuzzer's target for transaction logs. A server replays the log into its tree, or refuses it
 * with a {@code StorageException}.
 *
 * <p>If the first byte of an input is 0, the rest is the file. Otherwise the target first corrects
 * the zxids and checksums of its records, so that changed transactions reach the decoder and the
 * tree.
 */
public final class LogFuzzTest {
    private static final int HEADER = 16;
    private static final int PREFIX = 12;
    private static final int ZXID = 12;

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (input.length > 0) {
            replay(input);
        }
    }

    @Test
    void aChangedTransactionPassesTheChecksum() throws IOException {
        assertThat(seeds()).isNotEmpty();
        for (byte[] seed : seeds()) {
            seed[1 + HEADER + PREFIX] ^= 1;
            assertThat(replay(seed)).isTrue();
        }
    }

    private static boolean replay(byte[] input) throws IOException {
        byte[] log = Arrays.copyOfRange(input, 1, input.length);
        if (input[0] != 0) {
            correct(log);
        }
        SimulatedDisk disk = new SimulatedDisk();
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(FuzzedData.emptyTree().image());
        return FuzzedData.recover(disk, "log.1", log);
    }

    private static void correct(byte[] bytes) {
        ByteBuffer log = ByteBuffer.wrap(bytes);
        int at = HEADER;
        for (long zxid = 1; at + PREFIX < log.limit(); zxid++) {
            int length = log.getInt(at + Long.BYTES);
            int txn = at + PREFIX;
            if (length < ZXID + Long.BYTES || length >= log.limit() - txn) {
                return;
            }
            log.putLong(txn + ZXID, zxid).put(txn + length, (byte) 'B');
            Adler32 checksum = new Adler32();
            checksum.update(bytes, txn, length);
            log.putLong(at, checksum.getValue());
            at = txn + length + 1;
        }
    }

    public static List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (Path file : FuzzedData.files("log.")) {
            // Without the preallocated zeros, on which the fuzzer would spend most of its changes.
            byte[] log = Files.readAllBytes(file);
            int end = log.length;
            while (log[end - 1] == 0) {
                end--;
            }
            seeds.add(FuzzedData.seed(1, Arrays.copyOf(log, end)));
        }
        return seeds;
    }
}
