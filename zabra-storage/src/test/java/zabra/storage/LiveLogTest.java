package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tools read a log while a server appends to it and begins new files. */
final class LiveLogTest {
    private static final int FIRST_WRITES = 5;
    private static final int ALL_WRITES = 200;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TxnLog log = new TxnLog(disk, new TxnLogOptions(4096, 0, true));
    private long last;

    static IntStream seeds() {
        return IntStream.range(0, 25);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aTrialRecoveryFindsNoDamage(int seed) throws IOException {
        try (TrialDisk trial = new TrialDisk(startServer(seed))) {
            trial.freeze();
            long written = last;
            List<Long> zxids = Histories.recover(trial).zxids;
            assertThat(zxids.getLast()).isBetween((long) FIRST_WRITES, written);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aBackupFindsNoDamage(int seed) throws IOException {
        Disk live = startServer(seed);
        Backup.Summary summary =
                Backup.write(live, live, true, "", OutputStream.nullOutputStream(), _ -> {});
        assertThat(summary.lastZxid()).isGreaterThanOrEqualTo(FIRST_WRITES);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLastWriteIsNotDamaged(int seed) throws IOException {
        Disk live = startServer(seed);
        assertThat(LastWrite.in(live, live).orElseThrow().damaged()).isFalse();
    }

    @Test
    void realDamageIsStillFound() throws IOException {
        startServer(0);
        disk.corrupt("log.1", 150, 1);
        Disk live = afterEachRead(this::write);
        try (TrialDisk trial = new TrialDisk(live)) {
            trial.freeze();
            assertThatThrownBy(() -> Histories.recover(trial))
                    .hasMessageContaining("a damaged record");
        }
        assertThatThrownBy(() ->
                        Backup.write(
                                live, live, true, "", OutputStream.nullOutputStream(), _ -> {}))
                .hasMessageContaining("a damaged record");
        assertThat(LastWrite.in(live, live).orElseThrow().damaged()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"trial", "backup", "last write"})
    void aFileThatGetsItsHeaderMeanwhileIsNotDamaged(String tool) throws IOException {
        startServer(0);
        log.rest();
        // The server allocates a new file before it writes the header.
        String name = StorageNames.log(last + 1);
        try (DiskFile file = disk.open(name)) {
            file.truncate(4096);
        }
        WatchedDisk live = new WatchedDisk(disk);
        live.afterRead =
                () -> {
                    if (live.calls("open").contains(List.of(name))) {
                        write();
                    }
                };
        switch (tool) {
            case "trial" -> {
                try (TrialDisk trial = new TrialDisk(live)) {
                    trial.freeze();
                    assertThat(Histories.recover(trial).zxids).contains((long) FIRST_WRITES);
                }
            }
            case "backup" ->
                    assertThat(
                                    Backup.write(
                                                    live,
                                                    live,
                                                    true,
                                                    "",
                                                    OutputStream.nullOutputStream(),
                                                    _ -> {})
                                            .lastZxid())
                            .isGreaterThanOrEqualTo(FIRST_WRITES);
            default -> assertThat(LastWrite.in(live, live).orElseThrow().damaged()).isFalse();
        }
    }

    /** Returns the directory as a tool sees it: the server may write after each of its reads. */
    private Disk startServer(int seed) throws IOException {
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(Histories.state(0, 3, 10));
        while (last < FIRST_WRITES) {
            write();
        }
        Random random = new Random(seed);
        return afterEachRead(() -> {
            if (random.nextInt(4) == 0) {
                log.roll();
            }
            for (int i = random.nextInt(4); i > 0; i--) {
                write();
            }
        });
    }

    private Disk afterEachRead(WatchedDisk.Step step) {
        WatchedDisk live = new WatchedDisk(disk);
        live.afterRead = step;
        return live;
    }

    private void write() throws IOException {
        if (last < ALL_WRITES) {
            Histories.append(log, ++last, 20);
            log.sync();
        }
    }
}
