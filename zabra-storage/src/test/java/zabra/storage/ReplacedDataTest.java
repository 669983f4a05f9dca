package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplacedDataTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);

    private final List<String> warnings = new ArrayList<>();

    enum Removal {
        INSTALL,
        TRUNCATE,
        DISCARD
    }

    private static Snapshots files(Disk disk) {
        return new Snapshots(disk, disk, Snapshots.Compression.NONE);
    }

    private static SimulatedDisk history() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        files(disk).write(Histories.state(0, 0, 0));
        Histories.write(disk, SMALL, 1, 5);
        files(disk).write(Histories.state(5, 5, 10));
        Histories.write(disk, SMALL, 6, 9);
        UnfinishedCopy.begin(disk);
        return disk;
    }

    private void remove(Removal removal, Disk disk, Disk home) throws IOException {
        BeforeRemoval save = () -> new ReplacedData(disk, disk, home, warnings::add).save("Why");
        switch (removal) {
            case INSTALL -> files(disk).install(Histories.state(0, 0, 0), true, save);
            case TRUNCATE -> files(disk).truncate(2, save);
            case DISCARD -> UnfinishedCopy.discard(disk, disk, save);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theDataSurvivesACrashAtEveryStep(Removal removal) throws IOException {
        boolean done = false;
        for (int step = 0; !done; step++) {
            for (int seed = 0; seed < 10; seed++) {
                SimulatedDisk disk = history();
                SimulatedDisk home = seed % 2 == 0 ? new SimulatedDisk("home") : disk;
                disk.failAfter(step);
                try {
                    remove(removal, disk, home);
                    done = true;
                } catch (IOException e) {
                    done = false;
                }
                disk.crash(new SplittableRandom(seed));
                home.crash(new SplittableRandom(seed));
                Histories.recover(disk);
                remove(removal, disk, home);

                SimulatedDisk restored = new SimulatedDisk();
                byte[] zip = Histories.bytes(home, "replaced-1-zxid-9-znodes-10.zip");
                assertThat(Backup.restore(new ByteArrayInputStream(zip), restored, restored))
                        .as("step %d, seed %d", step, seed)
                        .isEqualTo(new Backup.Summary(5, 9, 4));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void withoutRoomForTheCopyNothingIsRemoved(Removal removal) throws IOException {
        SimulatedDisk disk = history();
        SimulatedDisk home = new SimulatedDisk("home");
        home.setCapacity(100);
        assertThatThrownBy(() -> remove(removal, disk, home))
                .hasMessageContaining("cannot save its data first: No space");
        assertThat(disk.list()).isEqualTo(history().list());
        assertThat(home.list()).isEmpty();
    }

    @Test
    void anEmptyDatabaseIsNotSaved() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        files(disk).write(Histories.state(0, 0, 0));
        remove(Removal.INSTALL, disk, disk);
        assertThat(disk.list()).containsExactly("snapshot.0");
    }

    @Test
    void smallerStatesDoNotPushOutTheLastLargeOne() throws IOException {
        assertThat(keptAfter(130, 120, 110, 100, 5, 4, 6, 5, 9, 3, 7))
                .hasSize(ReplacedData.COPIES_MAX)
                .contains(100L)
                .endsWith(7L);
    }

    @Test
    void aGrowingStateKeepsItsNewestCopies() throws IOException {
        assertThat(keptAfter(5, 6, 7, 8, 9, 10)).containsExactly(7L, 8L, 9L, 10L);
        assertThat(warnings.getLast()).startsWith("Deleted home/replaced-2-");
    }

    private List<Long> keptAfter(int... znodes) throws IOException {
        SimulatedDisk home = new SimulatedDisk("home");
        for (int count : znodes) {
            SimulatedDisk disk = new SimulatedDisk();
            files(disk).write(Histories.state(5, count - 1, 10));
            remove(Removal.INSTALL, disk, home);
        }
        return ReplacedData.copies(home).stream().map(ReplacedData.Copy::znodes).toList();
    }
}
