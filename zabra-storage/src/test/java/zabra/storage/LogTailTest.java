package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class LogTailTest {
    /** Recovery would write the missing end byte there, a gigabyte after the end of the file. */
    @Test
    void aRecordThatEndsOutsideTheFileNeverHasTheRightChecksum() throws IOException {
        byte[] log = new byte[100];
        Arrays.fill(log, (byte) 0xff);
        ByteBuffer.wrap(log).put(LogFormat.header()).putLong(-1).putInt(1 << 30);
        SimulatedDisk disk = new SimulatedDisk();
        try (DiskFile file = disk.open("log.1")) {
            file.write(0, log, 0, log.length);
        }
        try (TxnLogReader reader = new TxnLogReader(disk, "log.1")) {
            assertThat(reader.next()).isFalse();
            assertThat(reader.tail().kind()).isEqualTo(LogTail.Kind.TORN);
            assertThat(reader.tail().end()).isEqualTo(LogFormat.HEADER_LENGTH);
        }
    }
}
