package zabra.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.FileSystemDisk;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;

final class LogCommandTest {
    @TempDir Path directory;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        List<Txn> txns =
                List.of(
                        new Txn.Create(
                                OpCode.CREATE, "/a", Slice.of(utf8("one")), Acl.OPEN, false, 1),
                        new Txn.SetData(
                                OpCode.SET_DATA, "/a", Slice.of(new byte[] {(byte) 0xff}), 1),
                        new Txn.Delete(OpCode.DELETE, "/a"));
        try (TxnLog log =
                new TxnLog(
                        new FileSystemDisk(directory, false),
                        new TxnLogOptions(1 << 16, -1, false))) {
            long zxid = 1;
            for (Txn txn : txns) {
                JuteWriter out = new JuteWriter();
                new LoggedTxn(7, 3, zxid, 1000, txn, true, 5).write(out);
                byte[] payload = out.toByteArray();
                log.append(zxid++, Slice.of(payload));
            }
            log.sync();
        }
        file = directory.resolve("log.1");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Changes the data of the first transaction, "one", to "One". */
    private void damage() throws IOException {
        int at = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf("one");
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            bytes.write('O');
        }
    }

    @Test
    void aDamagedLengthIsNotTheEndOfTheFile() throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(24);
            bytes.write(0x40);
        }
        Executed run = Executed.of(new LogCommand(), file);
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("log.1: offset 16");
        assertThat(run.out()).doesNotContain("EOF reached");
    }

    @Test
    void printsWhoChangedWhat() {
        Executed run = Executed.of(new LogCommand(), file);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out().lines())
                .anyMatch(line ->
                        line.endsWith(
                                "session 0x7 cxid 0x3 zxid 0x1 create"
                                        + " /a,one,[31,s{'world,'anyone}"))
                .anyMatch(line -> line.endsWith("zxid 0x3 delete '/a"))
                .last()
                .isEqualTo("EOF reached after 3 txns.");
    }

    @Test
    void printsJsonWithBase64WhereDataIsNoText() {
        assertThat(Executed.of(new LogCommand(), "--json", file).out().lines())
                .hasSize(3)
                .element(1)
                .asString()
                .startsWith("{\"zxid\":\"0x2\",\"time\":\"1970-01-01T00:00:01Z\"")
                .endsWith("\"path\":\"/a\",\"base64\":\"/w==\",\"version\":1}");
    }

    @Test
    void showsADamagedRecordAndWritesACopyWithoutDamage() throws IOException {
        damage();
        assertThat(Executed.of(new LogCommand(), file).out()).contains("CRC ERROR - ", "/a,One");
        Executed run = Executed.of(new LogCommand(), "--recover", "--yes", file);
        Path fixed = directory.resolve("log.1.fixed");
        assertThat(run.out()).contains("CRC FIXED - ", "with 1 fixed CRC error(s)");
        assertThat(Executed.of(new LogCommand(), fixed).out())
                .contains("/a,One")
                .doesNotContain("CRC ERROR");
        assertThat(Files.mismatch(file, fixed)).isPositive();

        assertThat(Executed.of(new LogCommand(), "-r", "-y", file).err())
                .contains("already exists");
    }

    @Test
    void chopsAfterATransaction() throws IOException {
        assertThat(Executed.of(new LogCommand(), "--chop", "--zxid", "0x2", file).out())
                .contains("new log has 2 records");
        Path chopped = directory.resolve("log.1.chopped2");
        assertThat(Executed.of(new LogCommand(), chopped).out()).endsWith("after 2 txns.\n");

        Executed.of(new LogCommand(), "--chop", "--zxid", "2", file);
        assertThat(chopped).as("what was there before").exists();
        Executed unknown = Executed.of(new LogCommand(), "--chop", "--zxid", "9", file);
        assertThat(unknown.code()).isEqualTo(1);
        assertThat(unknown.err()).contains("no transaction 0x9");
        assertThat(directory.resolve("log.1.chopped9")).doesNotExist();
    }

    @Test
    void refusesWhatIsNoLog() throws IOException {
        Path other = Files.writeString(directory.resolve("other"), "not a transaction log");
        assertThat(Executed.of(new LogCommand(), other).err()).contains("is no transaction log");
        assertThat(Executed.of(new LogCommand(), directory.resolve("none")).code()).isEqualTo(1);
    }
}
