package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots 0, 10, … 60 and their logs lie on one disk, or on two. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class DiskRoomTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);
    private static final long LOG_BYTES = 2 * DiskRoom.BYTES_MIN;
    private static final long NEW_FILE_BYTES = 256 << 10;

    @Parameter private boolean twoDisks;

    private final SimulatedDisk snapshots = new SimulatedDisk();
    private final List<Runnable> background = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> damaged = new ArrayList<>();
    private SimulatedDisk logs;
    private Snapshots files;

    @BeforeEach
    void writeHistory() throws IOException {
        logs = twoDisks ? new SimulatedDisk() : snapshots;
        files = new Snapshots(snapshots, logs, Snapshots.Compression.NONE, true, background::add);
        files.write(Histories.state(0, 3, 10));
        for (long zxid = 10; zxid <= 60; zxid += 10) {
            Histories.write(logs, SMALL, zxid - 9, zxid);
            files.write(Histories.state(zxid, 3, 10));
        }
        files.room().reportTo(warnings::add, damaged::add);
        files.room().change(Optional.of(new DiskRoom.Options(3, LOG_BYTES, true)));
    }

    private static void leave(SimulatedDisk disk, long freeBytes) {
        long used = 0;
        for (String name : disk.list()) {
            used += disk.usedBytes(name);
        }
        disk.setCapacity(used + freeBytes);
    }

    private void log(long zxid) throws IOException {
        Histories.write(files.room().forLog(), SMALL, zxid, zxid);
    }

    private List<Long> kept() throws IOException {
        return StorageNames.snapshots(snapshots).reversed().stream()
                .map(StorageNames.Named::zxid)
                .toList();
    }

    private long recovered() throws IOException {
        return new Recovery(snapshots, logs, RecoveryOptions.DEFAULT)
                .recover(new Histories.Collected())
                .lastZxid();
    }

    @Test
    void aLogFillsItsDiskIfTheZerosOfTheNextLogDoNotFit() throws IOException {
        try (TxnLog log = new TxnLog(logs, SMALL)) {
            for (long zxid = 61; zxid <= 70; zxid++) {
                Histories.append(log, zxid, 1 << 19);
            }
            log.sync();
        }

        files.room().filesChanged();

        leave(logs, DiskRoom.BYTES_MIN + 2L * TxnLog.ZERO_AHEAD);
        assertThat(files.room().isFilledByLog()).isFalse();
        leave(logs, DiskRoom.BYTES_MIN + TxnLog.ZERO_AHEAD / 2);
        assertThat(files.room().isFilledByLog()).isTrue();
    }

    @Test
    void deletesNothingWhileTheNextLogFits() throws IOException {
        leave(snapshots, 2 * LOG_BYTES);
        leave(logs, 2 * LOG_BYTES);
        log(61);
        files.write(Histories.state(61, 3, 10));
        assertThat(kept()).hasSize(8);
        assertThat(background).isEmpty();
        assertThat(warnings).isEmpty();
    }

    @Test
    void aSnapshotDeletesOnlyTheOldestFilesThatItMust() throws IOException {
        leave(snapshots, LOG_BYTES + NEW_FILE_BYTES - 1);
        files.write(Histories.state(61, 3, 10));
        assertThat(kept()).containsExactly(10L, 20L, 30L, 40L, 50L, 60L, 61L);
        assertThat(logs.list()).contains("log.1");
        assertThat(warnings).singleElement().asString().contains("has deleted its oldest");
    }

    @Test
    void aSnapshotMakesRoomWhileItGrows() throws IOException {
        leave(snapshots, LOG_BYTES + 2 * NEW_FILE_BYTES);
        files.write(Histories.state(61, 100, 10_000));
        assertThat(kept()).containsExactly(40L, 50L, 60L, 61L);
    }

    @Test
    void aLogWithSomeRoomDoesNotWait() throws IOException {
        leave(logs, LOG_BYTES - 1);
        log(61);
        log(62);
        assertThat(kept()).hasSize(7);
        assertThat(background).hasSize(1);
        background.getFirst().run();
        assertThat(kept()).containsExactly(40L, 50L, 60L);
    }

    @Test
    void aLogWithoutRoomDeletesBeforeItsWriteFails() throws IOException {
        leave(logs, 0);
        Histories.write(files.room().forLog(), new TxnLogOptions(0, 0, true), 61, 61);
        assertThat(kept()).containsExactly(40L, 50L, 60L);
        assertThat(recovered()).isEqualTo(61);
    }

    @Test
    void keepsValidSnapshotsAndTheLogsThatSomebodyReads() throws IOException {
        snapshots.corrupt("snapshot.32", 100, 1);
        leave(logs, 0);
        try (var _ = files.hold(15)) {
            files.room().make();
        }
        assertThat(kept()).containsExactly(30L, 40L, 50L, 60L);
        assertThat(logs.list()).contains("log.b").doesNotContain("log.1");
    }

    @Test
    void readsADamagedSnapshotAgainOnlyAfterTheNextSnapshot() throws IOException {
        files.purge(4);
        snapshots.corrupt("snapshot.32", 100, 1);
        files.distrustVerified();
        leave(snapshots, LOG_BYTES - 1);
        files.write(Histories.state(61, 100, 10_000));
        assertThat(damaged).hasSize(1);
        files.write(Histories.state(62, 3, 10));
        assertThat(damaged).hasSize(2);
    }

    @Test
    void deletesNothingWhileARepairIsAwaited() throws IOException {
        files.expectRepair(_ -> {});
        leave(logs, 0);
        files.room().make();
        assertThat(kept()).hasSize(7);
    }

    @Test
    void deletesNothingWithoutOptions() throws IOException {
        files.room().change(Optional.empty());
        leave(logs, 0);
        files.room().make();
        assertThat(kept()).hasSize(7);
    }

    @Test
    void aFailedDeletionFailsNoWrite() throws IOException {
        leave(snapshots, LOG_BYTES - 1);
        snapshots.failOnceAfter(0);
        assertThat(files.write(Histories.state(61, 3, 10))).isPositive();
        assertThat(warnings).singleElement().asString().contains("cannot be deleted");
    }

    @Test
    void knowsHowMuchItCouldFree() throws IOException {
        RoomUse before = RoomUse.of(logs, snapshots, logs, 3);

        files.purge(3);
        RoomUse purged = RoomUse.of(logs, snapshots, logs, 3);
        files.purgeUntil(_ -> false, 1, damaged::add);
        RoomUse least = RoomUse.of(logs, snapshots, logs, 3);

        assertThat(before.unneededBytes())
                .isPositive()
                .isEqualTo(before.ownBytes() - purged.ownBytes());
        assertThat(before.olderBytes()).isEqualTo(before.ownBytes() - least.ownBytes());
    }

    @Test
    void retainedSnapshotsGoOnlyIfTheLogCannotBeWrittenOtherwise() throws IOException {
        files.purge(3);
        leave(logs, 0);

        Histories.write(files.room().forLog(), new TxnLogOptions(0, 0, true), 61, 61);

        assertThat(logs.list()).doesNotContain("log.1f").contains("log.33");
        assertThat(warnings).last().asString().contains("fewer may be left");
        assertThat(recovered()).isEqualTo(61);
    }

    @Test
    void theNewestIntactSnapshotStaysWithItsLog() throws IOException {
        files.purge(3);
        snapshots.corrupt("snapshot.3c", 100, 1);
        logs.setCapacity(0);

        assertThatThrownBy(() -> log(61)).isInstanceOf(NoRoomException.class);

        logs.heal();
        assertThat(kept()).containsExactly(50L, 60L);
        assertThat(recovered()).isEqualTo(60);
    }

    @Test
    void aLackOfInodesIsALackOfRoom() throws IOException {
        logs.setSize(Long.MAX_VALUE, logs.list().size());

        log(61);

        assertThat(kept()).doesNotContain(0L).contains(40L, 50L, 60L);
        assertThat(recovered()).isEqualTo(61);
    }

    @Test
    void aQuotaIsALackOfRoom() throws IOException {
        logs.setQuota(logs.list().stream().mapToLong(logs::usedBytes).sum());

        Histories.write(files.room().forLog(), new TxnLogOptions(0, 0, true), 61, 61);

        assertThat(warnings).first().asString().contains("The quota for");
        assertThat(kept()).doesNotContain(0L).contains(40L, 50L, 60L);
        assertThat(recovered()).isEqualTo(61);
    }

    @Test
    void aSnapshotThatDoesNotFitFreesItsRoomAtOnce() throws IOException {
        files.purgeUntil(_ -> false, 1, damaged::add);
        leave(snapshots, 4096);
        DiskFile large = files.room().forLargeFiles(snapshots).open("snapshot.3d.tmp");

        assertThatThrownBy(() -> large.write(0, new byte[8192], 0, 8192))
                .isInstanceOf(NoRoomException.class);

        assertThat(snapshots.freeBytes()).isEqualTo(4096);
    }

    @Test
    void aQuotaThatWasLiftedStopsShorteningTheLogs() throws IOException {
        logs.setQuota(logs.list().stream().mapToLong(logs::usedBytes).sum());
        Histories.write(files.room().forLog(), new TxnLogOptions(0, 0, true), 61, 61);
        logs.setQuota(Long.MAX_VALUE);

        for (int i = 0; i < 40; i++) {
            files.write(Histories.state(61, 3, 10));
        }

        assertThat(files.room().log().bytesMax()).isGreaterThan(DiskRoom.BYTES_MIN);
    }

    @Test
    void noSnapshotIsDueThatCannotFit() throws IOException {

        leave(snapshots, 10 * DiskRoom.BYTES_MIN);

        files.loaded(
                20 * DiskRoom.BYTES_MIN, Optional.of(new DiskRoom.Options(3, LOG_BYTES, true)));

        assertThat(files.room().log().bytesMax() == Long.MAX_VALUE).isEqualTo(!twoDisks);
    }

    @Test
    void anUnfinishedSnapshotGivesWayToASmallFile() throws IOException {
        files.purgeUntil(_ -> false, 1, damaged::add);
        DiskFile large = files.room().forLargeFiles(snapshots).open("snapshot.3d.tmp");
        large.write(0, new byte[4096], 0, 4096);
        leave(snapshots, 0);

        DurableFiles.replace(files.room().forSmallFiles(), "acceptedEpoch", new byte[] {'1'});

        assertThatThrownBy(large::close).isInstanceOf(NoRoomException.class);
    }
}
