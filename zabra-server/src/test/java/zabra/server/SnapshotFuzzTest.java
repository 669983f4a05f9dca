package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;
import zabra.protocol.MarshallingException;
import zabra.storage.FileSystemDisk;
import zabra.storage.SimulatedDisk;
import zabra.storage.SnapshotReader;
import zabra.storage.SnapshotStream;
import zabra.tree.DataTree;

/**
 * The fuzzer's target for snapshots. A server loads the snapshot into its tree, or refuses it with
 * a message. The first byte of an input selects its {@link Form}.
 */
public final class SnapshotFuzzTest {
    private enum Form {
        PLAIN,
        GZ,
        SNAPPY,
        /** Sessions, ACLs and znodes. The target adds the header and the checksum. */
        STATE,
        /** As a leader sends it, which is without a checksum. */
        STREAM
    }

    private static final List<Form> FORMS = List.of(Form.values());
    private static final int SIGNATURE_LENGTH = 14;

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (input.length > 0) {
            load(input);
        }
    }

    @Test
    void everySeedIsLoaded() throws IOException {
        assertThat(seeds()).isNotEmpty();
        for (byte[] seed : seeds()) {
            assertThat(load(seed)).isTrue();
        }
    }

    private static boolean load(byte[] input) throws IOException {
        byte[] rest = Arrays.copyOfRange(input, 1, input.length);
        SimulatedDisk disk = new SimulatedDisk();
        return switch (FORMS.get(Math.floorMod(input[0], FORMS.size()))) {
            case PLAIN -> FuzzedData.recover(disk, "snapshot.1", rest);
            case GZ -> FuzzedData.recover(disk, "snapshot.1.gz", rest);
            case SNAPPY -> FuzzedData.recover(disk, "snapshot.1.snappy", rest);
            case STATE -> FuzzedData.recover(disk, "snapshot.1", file(rest));
            case STREAM -> receive(rest);
        };
    }

    private static byte[] file(byte[] state) {
        ByteBuffer file = ByteBuffer.allocate(16 + state.length + 13);
        file.put("ZKSN".getBytes(StandardCharsets.US_ASCII)).putInt(2).putLong(-1).put(state);
        Adler32 checksum = new Adler32();
        checksum.update(file.array(), 0, file.position());
        return file.putLong(checksum.getValue()).putInt(1).put((byte) '/').array();
    }

    private static boolean receive(byte[] stream) throws IOException {
        DataTree tree = FuzzedData.emptyTree();
        try {
            SnapshotStream.read(new ByteArrayInputStream(stream), tree.load(1), 1 << 20);
        } catch (MarshallingException | EOFException e) {
            return false;
        }
        FuzzedData.saveAndLoad(tree);
        return true;
    }

    public static List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (Path file : FuzzedData.files("snapshot.")) {
            String name = file.getFileName().toString();
            Form form =
                    name.endsWith(".gz")
                            ? Form.GZ
                            : name.endsWith(".snappy") ? Form.SNAPPY : Form.PLAIN;
            seeds.add(seed(form, Files.readAllBytes(file)));
            DataTree tree = FuzzedData.emptyTree();
            SnapshotReader.read(new FileSystemDisk(file.getParent(), false), name, tree.load(1));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            SnapshotStream.write(tree.image(), out);
            seeds.add(seed(Form.STREAM, out.toByteArray()));
            seeds.add(
                    seed(
                            Form.STATE,
                            Arrays.copyOf(out.toByteArray(), out.size() - SIGNATURE_LENGTH)));
        }
        return seeds;
    }

    private static byte[] seed(Form form, byte[] rest) {
        return FuzzedData.seed(FORMS.indexOf(form), rest);
    }
}
