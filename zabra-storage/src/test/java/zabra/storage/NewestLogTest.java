package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.Zxid;

/** A start notices a lost or exchanged log, and raises no false alarm. */
final class NewestLogTest {
    private static final TxnLogOptions SYNCED = new TxnLogOptions(0, 0, true);
    private static final RecoveryOptions AGREED = new RecoveryOptions(false, false, true);

    private SimulatedDisk data = new SimulatedDisk("data");
    private SimulatedDisk logs = new SimulatedDisk("logs");

    private Optional<String> loss() throws IOException {
        return NewestLog.findLoss(data, logs).map(StorageException::getMessage);
    }

    private Recovery.Recovered start(RecoveryOptions options) throws IOException {
        var recovered = new Recovery(data, logs, options).recover(new Histories.Collected());
        NewestLog.recordFound(data, logs);
        return recovered;
    }

    private Snapshots snapshots() {
        return new Snapshots(data, logs, Snapshots.Compression.NONE);
    }

    /** One process logs these transactions. */
    private void write(long from, long to, int dataLength) throws IOException {
        try (TxnLog log = new TxnLog(logs, SYNCED, snapshots().logListener(AGREED))) {
            for (long zxid = from; zxid <= to; zxid++) {
                Histories.append(log, zxid, dataLength);
                log.sync();
            }
        }
    }

    private void begin() throws IOException {
        snapshots().write(Histories.state(0, 0, 0));
        write(1, 5, 10);
    }

    @Test
    void withAgreedALostLogFailsEveryStartAndChangesNothing() throws IOException {
        begin();
        SimulatedDisk volume = logs;
        logs = new SimulatedDisk("empty");
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> start(AGREED))
                    .isInstanceOfSatisfying(
                            StorageException.class,
                            e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.WITHOUT_LOG))
                    .hasMessageContaining("log.1")
                    .hasMessageContaining("newestLog");
        }
        logs = volume;
        assertThat(start(AGREED).lastZxid()).isEqualTo(5);
        assertThat(LostLog.exists(data)).isFalse();
    }

    @Test
    void theAdviceLetsTheServerGoOn() throws IOException {
        begin();
        logs = new SimulatedDisk("empty");
        data.delete(NewestLog.NAME);
        assertThat(start(AGREED).lastZxid()).isZero();
    }

    /** A single server gives the same zxids to other transactions. */
    @ParameterizedTest
    @ValueSource(longs = {1, 0x2_0000_0001L})
    void withoutAgreedEachLossIsMarkedAlsoWhenTheVolumeReturns(long next) throws IOException {
        begin();
        SimulatedDisk volume = logs;
        logs = new SimulatedDisk("empty");
        assertThat(start(RecoveryOptions.DEFAULT).lastZxid()).isZero();
        assertThat(LostLog.exists(data)).isTrue();
        data.delete(LostLog.NAME);
        write(next, next + 2, 20);
        start(RecoveryOptions.DEFAULT);
        assertThat(LostLog.exists(data)).isFalse();

        logs = volume;
        assertThat(loss().orElseThrow()).contains("hidden below its mount point");
        start(RecoveryOptions.DEFAULT);
        assertThat(LostLog.exists(data)).isTrue();
    }

    /** The record names snapshot.100000005 and log.100000006. The numbers are hexadecimal. */
    @ParameterizedTest
    @CsvSource({
        // Nothing has happened; a purge; a purge by a server that does not update the record.
        "0 100000005, 100000001 100000006, false",
        "100000005 100000008, 100000006 100000009, false",
        "100000008 10000000b, 100000009 10000000c, false",
        // Such a server has truncated the file away, or has copied the state of a leader.
        "0 100000005, 100000001 200000001, false",
        "100000020, '', false",
        "100000020, 200000001, false",
        // All logs are gone, or the newest one, or the volume has other files.
        "0 100000005, '', true",
        "0 100000008, '', true",
        "100000005, '', true",
        "0 100000005, 100000001, true",
        "0 100000005, 100000001 100000009, true",
        "0 100000005, 200000001, true",
        // An empty server has lost no log.
        "'', '', false"
    })
    void theFilesShowWhetherTheLogIsLost(String states, String files, boolean lost)
            throws IOException {
        snapshots().write(Histories.state(Zxid.of(1, 5), 0, 0));
        write(Zxid.of(1, 6), Zxid.of(1, 6), 10);
        data = Histories.diskWith(NewestLog.NAME, Histories.bytes(data, NewestLog.NAME));
        logs = new SimulatedDisk("logs");
        for (long zxid : numbers(states)) {
            data.open(StorageNames.snapshot(zxid, Snapshots.Compression.NONE)).close();
        }
        for (long zxid : numbers(files)) {
            try (TxnLog log = new TxnLog(logs, SYNCED)) {
                Histories.append(log, zxid, 10);
            }
        }
        assertThat(loss().isPresent()).isEqualTo(lost);
    }

    private static long[] numbers(String hex) {
        return Arrays.stream(hex.split(" ", -1))
                .filter(each -> !each.isEmpty())
                .mapToLong(each -> Long.parseLong(each, 16))
                .toArray();
    }

    @Test
    void aLaterFileIsRecordedWithTheNextSnapshotAndNeedsNoDataDisk() throws IOException {
        Snapshots files = snapshots();
        files.write(Histories.state(0, 0, 0));
        try (TxnLog log = new TxnLog(logs, SYNCED, files.logListener(AGREED))) {
            Histories.append(log, 1, 10);
            log.sync();
            long operations = data.operations();
            log.roll();
            Histories.append(log, 2, 10);
            log.sync();
            assertThat(data.operations()).isEqualTo(operations);
        }
        files.write(Histories.state(1, 0, 0));
        logs.delete("log.2");
        assertThat(loss()).isPresent();
    }

    @Test
    void aLostLogIsNoticedAfterSomebodyHasDeletedTheOlderSnapshots() throws IOException {
        begin();
        snapshots().write(Histories.state(4, 0, 0));
        data.delete("snapshot.0");
        logs = new SimulatedDisk("empty");
        assertThat(loss()).isPresent();
    }

    /** The old log may end with proposals that the leader has dropped. */
    @Test
    void aVolumeThatReturnsBeforeTheNextWriteIsNoticed() throws IOException {
        begin();
        SimulatedDisk volume = logs;
        logs = new SimulatedDisk("empty");
        Snapshots files = snapshots();
        files.expectRepair(_ -> {});
        files.install(Histories.state(3, 0, 0), true, _ -> {});
        files.admit(Histories.state(0, 0, 0));
        assertThat(start(AGREED).lastZxid()).isEqualTo(3);

        logs = volume;
        assertThat(loss().orElseThrow()).contains("a leader's state has replaced them");
    }

    @Test
    void withoutAnyRecordAFullDataDiskStopsOnlyTheFirstWriteWithAgreed() throws IOException {
        begin();
        data.delete(NewestLog.NAME);
        data.setCapacity(0);
        assertThat(start(AGREED).lastZxid()).isEqualTo(5);
        try (TxnLog log =
                new TxnLog(logs, SYNCED, snapshots().logListener(RecoveryOptions.DEFAULT))) {
            Histories.append(log, 6, 10);
        }
        assertThatThrownBy(() -> write(7, 7, 10)).isInstanceOf(IOException.class);
    }

    @Test
    void aFullDataDiskStopsNoServerThatHasARecord() throws IOException {
        begin();
        data.setCapacity(0);
        write(6, 7, 10);
        assertThat(start(AGREED).lastZxid()).isEqualTo(7);
        logs = new SimulatedDisk("empty");
        assertThat(loss()).isPresent();
    }

    @Test
    void aDamagedRecordIsNoProofOfALog() throws IOException {
        begin();
        data.corrupt(NewestLog.NAME, 0, 1);
        assertThat(loss().orElseThrow()).contains("newestLog", "is damaged");
    }

    @Test
    void aMemberWithOnlyItsLogMustCopyTheState() throws IOException {
        write(Zxid.of(1, 1), Zxid.of(1, 3), 10);
        data = new SimulatedDisk("empty");
        new EpochFiles(data).load(-1);
        assertThatThrownBy(() -> start(AGREED))
                .isInstanceOfSatisfying(
                        StorageException.class,
                        e ->
                                assertThat(e.kind())
                                        .isEqualTo(StorageException.Kind.WITHOUT_SNAPSHOTS));
        assertThat(start(new RecoveryOptions(true, false, true)).txnCount()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noPowerCutRaisesAnAlarmOrLeavesASyncedWriteUnrecorded(boolean forceSync)
            throws IOException {
        boolean interrupted = true;
        for (int seed = 0; interrupted; seed++) {
            interrupted = false;
            for (boolean cutsLog : new boolean[] {true, false}) {
                data = new SimulatedDisk("data");
                logs = new SimulatedDisk("logs");
                snapshots().write(Histories.state(0, 0, 0));
                (cutsLog ? logs : data).failAfter(seed / 4);
                boolean[] hasWrite = {false};
                try {
                    live(new TxnLogOptions(0, 0, forceSync), hasWrite);
                } catch (IOException e) {
                    interrupted = true;
                }
                for (SimulatedDisk disk : new SimulatedDisk[] {data, logs}) {
                    disk.crash(new SplittableRandom(seed));
                    disk.heal();
                }
                assertThat(loss()).as("seed %d", seed).isEmpty();
                assertThat(NewestLog.isRecorded(data) || !hasWrite[0]).as("seed %d", seed).isTrue();
            }
        }
    }

    /** Writes, loses whole files by truncations, and gets the state of a leader. */
    private void live(TxnLogOptions options, boolean[] hasWrite) throws IOException {
        Snapshots files = snapshots();
        TxnLog log = new TxnLog(logs, options, files.logListener(AGREED));
        for (long keep : new long[] {0, 1}) {
            for (long zxid = 1; zxid <= 2; zxid++) {
                log.roll();
                Histories.append(log, zxid, 10);
                log.sync();
                hasWrite[0] = true;
            }
            files.write(Histories.state(0, 0, 0));
            log.rest();
            hasWrite[0] = keep > 0;
            assertThat(files.truncate(keep, _ -> {})).isTrue();
            log.continueAfter(keep);
        }
        hasWrite[0] = false;
        files.install(Histories.state(0, 1, 1), true, _ -> {});
        log.continueAfter(0);
        Histories.append(log, 1, 20);
        log.sync();
        hasWrite[0] = true;
    }
}
