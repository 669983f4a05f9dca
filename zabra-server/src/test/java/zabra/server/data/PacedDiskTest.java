package zabra.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.storage.DiskFile;
import zabra.storage.SimulatedDisk;

final class PacedDiskTest {
    @Test
    void pausesInProportionToTheBytesRead() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        try (DiskFile file = disk.open("f")) {
            file.truncate(500);
        }
        List<Long> pauses = new ArrayList<>();
        try (DiskFile file = new PacedDisk(disk, 1000, pauses::add).openForRead("f")) {
            assertThat(file.read(0, new byte[800], 0, 800)).isEqualTo(500);
        }
        assertThat(pauses).containsExactly(500_000_000L);
    }
}
