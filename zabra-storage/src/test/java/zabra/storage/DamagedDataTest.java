package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DamagedDataTest {
    private static SimulatedDisk damagedDisk() throws IOException {
        SimulatedDisk disk = DamageSearchTest.history();
        EpochFiles epochs = new EpochFiles(disk);
        epochs.load(0);
        epochs.writeAccepted(3);
        epochs.writeCurrent(2);
        disk.corrupt("log.6", 60, 1);
        return disk;
    }

    private static void repair(Disk disk) throws IOException {
        Snapshots files = new Snapshots(disk, disk, Snapshots.Compression.NONE);
        files.expectRepair(_ -> {});
        files.install(Histories.state(8, 3, 10), true, _ -> {});
        Histories.write(disk, DamageSearchTest.SMALL, 9, 11);
        files.admit(Histories.state(0, 0, 0));
    }

    @Test
    void afterACrashAtAnyStepTheDataIsCompleteOrStillDamaged() throws IOException {
        SimulatedDisk original = damagedDisk();
        SimulatedDisk counted = damagedDisk();
        repair(counted);
        long steps = counted.operations() - original.operations();
        for (int seed = 0; seed < 10 * steps; seed++) {
            SimulatedDisk disk = damagedDisk();
            disk.failAfter(seed / 10);
            assertThatThrownBy(() -> repair(disk)).isInstanceOf(IOException.class);
            disk.crash(new SplittableRandom(seed));
            disk.heal();

            try {
                UnfinishedCopy.discard(disk, disk, _ -> {});
                Histories.recover(disk);
            } catch (StorageException e) {
                assertThat(DamagedData.isReplaceable(e, disk)).as("seed %d", seed).isTrue();
                repair(disk);
            }

            assertThat(Histories.recover(disk).zxids)
                    .as("seed %d", seed)
                    .containsExactly(9L, 10L, 11L);
            assertThat(EpochFiles.peek(disk)).isEqualTo(new EpochFiles.Epochs(3, 2));
            for (String name : List.of("snapshot.0", "snapshot.5", "log.1", "log.6")) {
                String aside =
                        (disk.exists("damaged-1." + name) ? "damaged-1." : "damaged-2.") + name;
                assertThat(Histories.bytes(disk, aside)).isEqualTo(Histories.bytes(original, name));
            }
        }
    }

    @Test
    void nothingIsPurgedOrWrittenBeforeAStateArrives() throws IOException {
        SimulatedDisk disk = damagedDisk();
        Snapshots files = new Snapshots(disk, disk, Snapshots.Compression.NONE);
        files.write(Histories.state(2, 1, 1));
        files.write(Histories.state(3, 1, 1));
        List<String> before = disk.list();

        files.expectRepair(_ -> {});
        files.purge(3);
        files.write(Histories.state(4, 0, 0));

        assertThat(disk.list()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"acceptedEpoch", "currentEpoch"})
    void aServerThatHasLostAnEpochIsNotRepaired(String file) throws IOException {
        SimulatedDisk disk = damagedDisk();
        StorageException damage = new StorageException("damaged");
        disk.corrupt(file, 0, 0x40);
        assertThat(DamagedData.isReplaceable(damage, disk)).isFalse();
        disk.delete(file);
        assertThat(DamagedData.isReplaceable(damage, disk)).isFalse();
    }
}
