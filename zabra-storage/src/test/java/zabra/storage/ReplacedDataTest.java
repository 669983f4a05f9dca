package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplacedDataTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);

    private static final Backup.Summary WHOLE = new Backup.Summary(5, 9, 4);

    private final List<String> warnings = new ArrayList<>();

    enum Removal {
        INSTALL,
        TRUNCATE,
        TRUNCATE_AFTER_SNAPSHOT,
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
        removeWithoutCopy(removal, disk, home).finishLater();
    }

    private ReplacedData removeWithoutCopy(Removal removal, Disk disk, Disk home)
            throws IOException {
        ReplacedData replaced =
                new ReplacedData(
                        new Snapshots(disk, disk, Snapshots.Compression.NONE), home, warnings::add);
        return replaced.saveBefore(
                "Why",
                save -> {
                    switch (removal) {
                        case INSTALL -> files(disk).install(Histories.state(0, 0, 0), true, save);
                        case TRUNCATE -> files(disk).truncate(2, save);
                        case TRUNCATE_AFTER_SNAPSHOT -> files(disk).truncate(7, save);
                        case DISCARD -> UnfinishedCopy.discard(disk, disk, save);
                    }
                    return replaced;
                });
    }

    private static Backup.Summary firstCopy(Disk home) throws IOException {
        SimulatedDisk restored = new SimulatedDisk();
        byte[] zip = Histories.bytes(home, "replaced-1-zxid-9-znodes-10.zip");
        return Backup.restore(new ByteArrayInputStream(zip), restored, restored);
    }

    private static Disk withoutLinks(Disk disk) {
        return new DelegatingDisk(disk) {
            @Override
            public boolean link(String existing, String name) {
                return false;
            }
        };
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
                    done = disk.list().stream().noneMatch(name -> name.startsWith("replacing-"));
                } catch (IOException e) {
                    done = false;
                }
                disk.crash(new SplittableRandom(seed));
                home.crash(new SplittableRandom(seed));
                Histories.recover(disk);
                remove(removal, disk, home);

                assertThat(firstCopy(home)).as("step %d, seed %d", step, seed).isEqualTo(WHOLE);
                assertThat(disk.list()).noneMatch(name -> name.matches("(replacing|damaged)-.*"));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theRemovalDoesNotWaitForTheCopy(Removal removal) throws IOException {
        SimulatedDisk disk = history();
        SimulatedDisk home = new SimulatedDisk("home");
        ReplacedData replaced = removeWithoutCopy(removal, disk, home);
        assertThat(home.operations()).isZero();
        assertThat(ReplacedData.isUnfinished(disk)).isTrue();

        // The new history uses the same zxids, and then a snapshot replaces it.
        long last =
                removal == Removal.TRUNCATE
                        ? 2
                        : removal == Removal.TRUNCATE_AFTER_SNAPSHOT ? 7 : 0;
        Histories.write(disk, SMALL, last + 1, last + 9);
        files(disk).install(Histories.state(20, 1, 1), true, _ -> {});
        replaced.finishLater();
        assertThat(firstCopy(home)).isEqualTo(WHOLE);
        assertThat(ReplacedData.isUnfinished(disk)).isFalse();
    }

    @Test
    void aSecondTruncationFinishesTheFirstCopyBeforeItShortensTheSameLog() throws IOException {
        SimulatedDisk disk = history();
        ReplacedData replaced = removeWithoutCopy(Removal.TRUNCATE_AFTER_SNAPSHOT, disk, disk);
        replaced.saveBefore("Again", save -> files(disk).truncate(6, save));
        replaced.finishLater();
        assertThat(firstCopy(disk)).isEqualTo(WHOLE);
        assertThat(disk.list()).anyMatch(name -> name.startsWith("replaced-2-zxid-7-"));
    }

    @ParameterizedTest
    @EnumSource
    void withoutRoomForTheCopyTheLinksStayUntilThereIsRoom(Removal removal) throws IOException {
        SimulatedDisk disk = history();
        SimulatedDisk home = new SimulatedDisk("home");
        home.setCapacity(100);
        ReplacedData replaced = removeWithoutCopy(removal, disk, home);
        replaced.finishLater();
        assertThat(warnings.getLast()).contains("cannot finish a saved copy", "No space");
        saveAgain(replaced);

        home.heal();
        replaced.finishLater();
        assertThat(firstCopy(home)).isEqualTo(WHOLE);
    }

    private static void saveAgain(ReplacedData replaced) throws IOException {
        replaced.saveBefore(
                "Again",
                save -> {
                    save.run(Optional.empty());
                    return true;
                });
    }

    @Test
    void aTruncationWithoutACopyFinishesTheEarlierCopyFirst() throws IOException {
        SimulatedDisk disk = history();
        ReplacedData replaced = removeWithoutCopy(Removal.TRUNCATE_AFTER_SNAPSHOT, disk, disk);

        replaced.withoutCopy("Again", before -> files(disk).truncate(6, before));
        replaced.finishLater();

        assertThat(firstCopy(disk)).isEqualTo(WHOLE);
        assertThat(ReplacedData.copies(disk)).hasSize(1);
    }

    @Test
    void aLogThatAnUnfinishedCopyNeedsIsNotShortened() throws IOException {
        SimulatedDisk disk = history();
        SimulatedDisk home = new SimulatedDisk("home");
        home.setCapacity(100);
        ReplacedData replaced = removeWithoutCopy(Removal.TRUNCATE_AFTER_SNAPSHOT, disk, home);

        assertThatThrownBy(
                        () -> replaced.saveBefore("Again", save -> files(disk).truncate(6, save)))
                .hasMessageContaining(
                        "cannot save its data first: an earlier saved copy still needs");

        home.heal();
        replaced.finishLater();
        assertThat(firstCopy(home)).isEqualTo(WHOLE);
    }

    @Test
    void theNumberOfUnfinishedCopiesHasALimit() throws IOException {
        SimulatedDisk home = new SimulatedDisk("home");
        home.setCapacity(100);
        ReplacedData replaced = removeWithoutCopy(Removal.TRUNCATE, history(), home);
        for (int copies = 1; copies < ReplacedData.COPIES_MAX; copies++) {
            saveAgain(replaced);
        }

        assertThatThrownBy(() -> saveAgain(replaced))
                .hasMessageContainingAll("cannot save its data first", "No space");
    }

    @Test
    void aCopyGetsItsRoomFromOlderLinksOnADiskWithoutInodes() throws IOException {
        SimulatedDisk disk = history();
        ReplacedData replaced = removeWithoutCopy(Removal.INSTALL, disk, disk);
        disk.setSize(Long.MAX_VALUE, disk.list().size());

        replaced.finishLater();

        assertThat(firstCopy(disk)).isEqualTo(WHOLE);
    }

    @Test
    void anUnfinishedCopyKeepsOnlyTheFilesThatItNeeds() throws IOException {
        SimulatedDisk disk = history();
        Histories.write(disk, SMALL, 10, 12);
        files(disk).write(Histories.state(11, 5, 10));
        SimulatedDisk home = new SimulatedDisk("home");
        home.setCapacity(100);

        remove(Removal.INSTALL, disk, home);

        assertThat(disk.list())
                .filteredOn(name -> name.startsWith("replacing-"))
                .containsExactly("replacing-1.list", "replacing-1.log.a", "replacing-1.snapshot.b");
    }

    @Test
    void aStartWithoutTheLogVolumeLeavesTheCopyToALaterStart() throws IOException {
        SimulatedDisk disk = history();
        ReplacedData replaced = removeWithoutCopy(Removal.TRUNCATE_AFTER_SNAPSHOT, disk, disk);
        new ReplacedData(
                        new Snapshots(disk, new SimulatedDisk("empty"), Snapshots.Compression.NONE),
                        disk,
                        warnings::add)
                .finishLater();
        assertThat(warnings.getLast()).contains("replacing-1.log.1 is missing");

        replaced.finishLater();
        assertThat(firstCopy(disk)).isEqualTo(WHOLE);
    }

    @Test
    void theNextRemovalSetsACopyAsideThatLacksAFile() throws IOException {
        SimulatedDisk disk = history();
        ReplacedData replaced = removeWithoutCopy(Removal.TRUNCATE_AFTER_SNAPSHOT, disk, disk);
        disk.delete("replacing-1.log.1");
        saveAgain(replaced);
        assertThat(warnings.getLast()).contains("replacing-1.log.1 is missing", "damaged-1.*");
        assertThat(ReplacedData.copies(disk)).isEmpty();
        // Only the list says where the tail belongs.
        assertThat(DamagedData.files(disk, disk))
                .contains("damaged-1.snapshot.5", "damaged-1.tail", "damaged-1.list");
    }

    /** A restore may have moved the links away. */
    @Test
    void anotherCopyWithTheSameNumberDoesNotCountForTheLinks() throws IOException {
        SimulatedDisk home = new SimulatedDisk("home");
        ReplacedData unfinished = removeWithoutCopy(Removal.INSTALL, history(), home);
        SimulatedDisk later = new SimulatedDisk();
        files(later).write(Histories.state(3, 1, 10));
        remove(Removal.INSTALL, later, home);

        unfinished.finishLater();
        assertThat(ReplacedData.copies(home)).hasSize(2);
        assertThat(firstCopy(home)).isEqualTo(WHOLE);
    }

    @ParameterizedTest
    @EnumSource
    void withoutHardLinksTheCopyIsWrittenFirst(Removal removal) throws IOException {
        SimulatedDisk home = new SimulatedDisk("home");
        var _ = removeWithoutCopy(removal, withoutLinks(history()), home);
        assertThat(firstCopy(home)).isEqualTo(WHOLE);
    }

    @ParameterizedTest
    @EnumSource
    void withoutHardLinksAndWithoutRoomNothingIsRemoved(Removal removal) throws IOException {
        SimulatedDisk disk = history();
        SimulatedDisk home = new SimulatedDisk("home");
        home.setCapacity(100);
        assertThatThrownBy(() -> remove(removal, withoutLinks(disk), home))
                .hasMessageContainingAll("cannot save its data first", "No space");
        assertThat(disk.list()).isEqualTo(history().list());
        assertThat(home.list()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDataInTwoDirectoriesSurvivesACrashAtEveryStep(boolean logFails) throws IOException {
        boolean done = false;
        for (int step = 0; !done; step++) {
            for (int seed = 0; seed < 10; seed++) {
                SimulatedDisk data = new SimulatedDisk("data");
                SimulatedDisk logs = new SimulatedDisk("log");
                files(data).write(Histories.state(5, 5, 10));
                Histories.write(logs, SMALL, 6, 9);
                (logFails ? logs : data).failAfter(step);
                try {
                    truncate(data, logs);
                    done = data.list().stream().noneMatch(name -> name.startsWith("replacing-"));
                } catch (IOException e) {
                    done = false;
                }
                data.crash(new SplittableRandom(seed));
                logs.crash(new SplittableRandom(seed + 10));
                truncate(data, logs);

                assertThat(firstCopy(data)).as("step %d, seed %d", step, seed).isEqualTo(WHOLE);
                assertThat(logs.list()).noneMatch(name -> name.matches("(replacing|damaged)-.*"));
            }
        }
    }

    private void truncate(Disk data, Disk logs) throws IOException {
        ReplacedData replaced =
                new ReplacedData(
                        new Snapshots(data, logs, Snapshots.Compression.NONE), data, warnings::add);
        replaced.saveBefore(
                "Why",
                save -> new Snapshots(data, logs, Snapshots.Compression.NONE).truncate(7, save));
        replaced.finishLater();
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

    @Test
    void otherUsersCannotReadACopy(@TempDir Path home) throws IOException {
        FileSystemDisk disk = new FileSystemDisk(home, false);
        remove(Removal.INSTALL, history(), disk);

        Path copy = home.resolve(ReplacedData.copies(disk).getFirst().name());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
                .endsWith("---");
    }
}
