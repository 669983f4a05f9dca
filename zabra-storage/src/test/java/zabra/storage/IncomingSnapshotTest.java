package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.StateImage;

class IncomingSnapshotTest {
    private static final StateImage OLD = Histories.state(5, 3, 10);
    private static final StateImage SMALL = Histories.state(7, 7, 99);
    private static final StateImage LARGE = Histories.state(7, 300, 20_000);

    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private SimulatedDisk disk = new SimulatedDisk();
    private Snapshots files = new Snapshots(disk, disk, Snapshots.Compression.NONE);

    private void resetToOldState() throws IOException {
        disk = new SimulatedDisk();
        files = new Snapshots(disk, disk, Snapshots.Compression.NONE);
        files.write(OLD);
    }

    /** The connection has {@code moreBytes} behind the state. A negative number cuts the state. */
    private void receive(StateImage state, int moreBytes, int bytesPerRead, Executor writer)
            throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        SnapshotStream.write(state, sent);
        ByteArrayInputStream in =
                new ByteArrayInputStream(
                        Arrays.copyOf(sent.toByteArray(), sent.size() + moreBytes)) {
                    @Override
                    public synchronized int read(byte[] target, int offset, int length) {
                        return super.read(target, offset, Math.min(length, bytesPerRead));
                    }
                };
        assertThat(files.receive(7, in, state, new EmptyVisitor(), 1 << 20, writer, log::add))
                .isEqualTo(sent.size());
    }

    private void receive(StateImage state) throws IOException {
        receive(state, 0, 50_000, Runnable::run);
    }

    private void install(StateImage state) throws IOException {
        files.install(state, state, true, OlderSeries.End.NONE, _ -> {});
    }

    private void assertOnlyFileHas(StateImage state, boolean digest) throws IOException {
        String name = files.fileName(state.lastZxid());
        assertThat(disk.list()).containsExactly(name);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        SnapshotWriter.write(state, digest, expected);
        try (DiskFile file = disk.openForRead(name)) {
            assertThat(
                            Arrays.mismatch(
                                    DiskFileStreams.input(file).readAllBytes(),
                                    expected.toByteArray()))
                    .isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 13, 50_000})
    void theReceivedFileBecomesTheSnapshot(int bytesPerRead) throws IOException {
        boolean exact = bytesPerRead != 7;
        receive(SMALL, 100, bytesPerRead, Runnable::run);
        try (DiskFile received = disk.openForRead(disk.list().getFirst())) {
            files.install(SMALL, SMALL, exact, OlderSeries.End.NONE, _ -> {});
            assertThat(received.size()).isEqualTo(disk.size("snapshot.7"));
        }
        assertOnlyFileHas(SMALL, exact);
        files.checkNewestIsOwn(0);
    }

    @Test
    void anotherThreadWritesALargeState() throws IOException {
        receive(LARGE, 0, 50_000, ForkJoinPool.commonPool());
        install(LARGE);
        assertOnlyFileHas(LARGE, true);
    }

    @Test
    void theFileOfAnotherTreeWithTheSameZxidIsNotInstalled() throws IOException {
        receive(SMALL);
        receive(LARGE);
        assertThat(disk.list()).hasSize(1);
        install(SMALL);
        assertOnlyFileHas(SMALL, true);
    }

    @Test
    void aCutOrUnusedStateLeavesNoFile() throws IOException {
        assertThatThrownBy(() -> receive(LARGE, -1, 50_000, Runnable::run))
                .isInstanceOf(EOFException.class);
        assertThat(disk.list()).isEmpty();
        receive(SMALL);
        files.discardReceived();
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void theTreeIsWrittenIfTheFileFailsOrIsDeleted() throws IOException {
        // Create, header, body, trailer and sync.
        for (int operations = 0; operations < 5; operations++) {
            resetToOldState();
            disk.failOnceAfter(operations);
            receive(SMALL);
            install(SMALL);
            assertOnlyFileHas(SMALL, true);
        }
        receive(SMALL);
        disk.delete(disk.list().getFirst());
        install(SMALL);
        assertOnlyFileHas(SMALL, true);
    }

    @Test
    void aDiskThatHangsDoesNotStopTheReceiver() throws IOException {
        Queue<Runnable> waiting = new ArrayDeque<>();
        receive(LARGE, 0, 50_000, waiting::add);
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
        assertThat(disk.list()).isEmpty();
        install(LARGE);
        assertOnlyFileHas(LARGE, true);
    }

    @Test
    void aCrashLeavesTheOldOrTheNewState() throws IOException {
        Set<Boolean> outcomes = new HashSet<>();
        for (int seed = 0; seed < 400; seed++) {
            resetToOldState();
            disk.failAfter(seed % 20);
            boolean installed = true;
            try {
                receive(SMALL);
                install(SMALL);
            } catch (IOException e) {
                installed = false;
            }
            disk.crash(new SplittableRandom(seed));
            Histories.recover(disk);
            assertOnlyFileHas(installed || disk.exists("snapshot.7") ? SMALL : OLD, true);
            outcomes.add(installed);
        }
        assertThat(outcomes).hasSize(2);
    }

    @Test
    void aSlowDiskDoesNotSetThePaceOfTheTransfer() throws IOException {
        receive(LARGE, 0, 50_000, CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS));
        assertThat(log).singleElement().asString().contains("the disk is slower");
        install(LARGE);
        assertOnlyFileHas(LARGE, true);
    }

    @Test
    void aStoppedWriterLeavesTheDiskAlone() throws IOException {
        receive(
                LARGE,
                0,
                50_000,
                _ -> {
                    throw new RejectedExecutionException();
                });
        assertThat(disk.operations()).isZero();
        install(LARGE);
        assertOnlyFileHas(LARGE, true);
    }

    @Test
    void aTruncatedFileIsNotInstalled() throws IOException {
        receive(SMALL);
        try (DiskFile file = disk.open(disk.list().getFirst())) {
            file.truncate(0);
        }
        install(SMALL);
        assertOnlyFileHas(SMALL, true);
    }
}
