package zabra.interop.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import zabra.cli.InProcess;
import zabra.client.WatchMode;
import zabra.client.ZabraClient;
import zabra.interop.aging.Counts.Of;
import zabra.interop.ensemble.Member;
import zabra.interop.server.FourLetterWord;

/**
 * Lets a month happen in an hour, and checks that no process grows.
 *
 * <p>No process restarts, because a restart would hide a leak. With {@code -Daging.leak=100} the
 * test must fail. The results are in {@code target/aging}. If the heap rises, compare the class
 * histograms of the second and the last quarter there.
 *
 * <p>A run of a few minutes can fail without a leak, because bounded buffers still fill. The test
 * cannot see a leak that each election or each new limit clears, a leak below about 1 KB for each
 * election, or a slow rise of native memory within {@link Quantity}'s tolerance. It does not judge
 * the size of the backup's store or of the log output.
 */
@Tag("soak")
@Tag("alone")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 7, unit = TimeUnit.DAYS)
final class AgingTest {
    private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("aging.seconds", 3600));
    private static final int SESSIONS_PER_SECOND = Integer.getInteger("aging.rate", 600);
    private static final int LEAK_BYTES = Integer.getInteger("aging.leak", 0);
    private static final Path OUTPUT = Path.of(System.getProperty("aging.output", "target/aging"));
    private static final Duration ROUND = Duration.ofSeconds(10);
    private static final int SAMPLES = 90;
    private static final int TLS_RECORD_BYTES = 16 << 10;

    /**
     * Each election renews the timeouts of all sessions, so abandoned sessions pile up during the
     * rounds. A sample waits until only the long session and a few of the commands are left.
     */
    private static final int SESSIONS_MAX = 10;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Counts counts = new Counts();
    private final Curves curves = new Curves();
    private Installation installation;
    private Visitors visitors;
    private long startNanos;

    @AfterEach
    void end() throws Exception {
        if (installation != null) {
            visitors.stop();
            installation.stop();
        }
    }

    @Test
    void noProcessGrows() throws Exception {
        Files.createDirectories(OUTPUT);
        System.out.println("The servers' files are in " + directory);
        installation = new Installation(directory, LENGTH);
        visitors = new Visitors(installation, counts, SESSIONS_PER_SECOND);
        boolean shifted = installation.start(LEAK_BYTES);
        try (ZabraClient resident = connectResident()) {
            long session = resident.sessionId();
            fillRecentTransactions(resident);
            for (Member server : installation.ensemble().members()) {
                Operator.await(server + " has all its TLS buffers", () -> fillTlsBuffers(server));
            }
            age();
            resident.sync("/").await();
            assertThat(resident.sessionId()).as("the long session").isEqualTo(session);
        }
        countFiles();
        report(shifted);

        for (Of what : Of.values()) {
            assertThat(counts.get(what)).as("%s", what).isPositive();
        }
        assertThat(counts.get(Of.SESSIONS))
                .as("finished sessions; the last failure was %s", visitors.lastFailure())
                .isGreaterThan(visitors.begun() / 2);
        assertThat(curves.all().stream().filter(curve -> !curve.isFlat()))
                .as("the curves that rise; see %s", OUTPUT.toAbsolutePath())
                .isEmpty();
        assertThat(installation.loggedErrors()).isEmpty();
        InProcess verify =
                InProcess.run(List.of("verify", installation.store().toString(), "--max-age=2m"));
        assertThat(verify.code()).as(verify.output()).isZero();
        assumeTrue(shifted, "all else has passed, but the clocks need \"unshare --time\"");
    }

    /** One session lives through all elections, with a watch that fires all the time. */
    private ZabraClient connectResident() throws Exception {
        String servers =
                installation.ensemble().members().stream()
                        .map(server -> "127.0.0.1:" + server.port())
                        .collect(Collectors.joining(","));
        ZabraClient client =
                ZabraClient.to(servers).sessionTimeout(Duration.ofMinutes(2)).connect();
        for (String path : List.of(Visitors.ROOT, Visitors.SHARED, Visitors.LOCKED)) {
            client.create(path, null).await();
        }
        client.addWatch(Visitors.SHARED, WatchMode.PERSISTENT, _ -> {}).await();
        return client;
    }

    /** A server keeps megabytes of them. In a short run they would look like a leak. */
    private static void fillRecentTransactions(ZabraClient client) throws Exception {
        for (int i = 0; i < 100; i++) {
            client.set(Visitors.ROOT, new byte[50_000], ZabraClient.ANY_VERSION).await();
        }
        client.set(Visitors.ROOT, null, ZabraClient.ANY_VERSION).await();
    }

    /**
     * Netty keeps a chunk of up to 528 KiB for each size class of the TLS records that it joins
     * from several pieces. A rare size that came late in the run would look like a leak. Here the
     * end of a long value is joined with the next write.
     */
    private static boolean fillTlsBuffers(Member server) throws Exception {
        try (ZabraClient client = ZabraClient.to("127.0.0.1:" + server.port()).connect()) {
            for (int bytes = TLS_RECORD_BYTES; bytes < 2 * TLS_RECORD_BYTES; bytes += 50) {
                var large = client.set(Visitors.ROOT, new byte[bytes], ZabraClient.ANY_VERSION);
                client.set(Visitors.ROOT, null, ZabraClient.ANY_VERSION).await();
                large.await();
            }
        }
        return true;
    }

    private void age() throws Exception {
        Operator operator = new Operator(installation, counts, directory);
        visitors.start();
        startNanos = System.nanoTime();
        int samples = 0;
        for (int round = 1;
                elapsed().compareTo(LENGTH) < 0 || samples < Curve.POINTS_MIN;
                round++) {
            visitors.renewCredentials("round-" + round);
            operator.round(round);
            LockSupport.parkNanos(ROUND.multipliedBy(round).minus(elapsed()).toNanos());
            // Servers 2 and 3 lead in turn, and the one that led last has more in its heap.
            if (round % 2 == 0
                    && elapsed().compareTo(LENGTH.multipliedBy(samples + 1).dividedBy(SAMPLES))
                            >= 0) {
                samples++;
                Operator.await("all processes are sampled", () -> visitors.whileAway(this::sample));
                curves.write(OUTPUT);
            }
        }
        visitors.stop();
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Keeps the last class histogram of each quarter, which shows what has grown. */
    private boolean sample() throws IOException, InterruptedException {
        long second = elapsed().toSeconds();
        String suffix = "-quarter" + Math.min(4, 1 + 4 * second / LENGTH.toSeconds()) + ".txt";
        assertThat(installation.backup().isAlive()).as("the backup runs").isTrue();
        installation.ensemble().awaitAll();
        Operator.await("the abandoned sessions have expired", () -> sessions() < SESSIONS_MAX);
        Map<String, Map<Quantity, Long>> samples = new LinkedHashMap<>();
        for (Member server : installation.ensemble().members()) {
            String name = "server" + server.id();
            samples.put(name, Sampler.ofServer(server, OUTPUT.resolve(name + suffix)));
        }
        long backup = installation.backup().pid();
        samples.put("backup", Sampler.ofProcess(backup, OUTPUT.resolve("backup" + suffix)));
        samples.forEach((name, sample) -> curves.add(name, second, sample));
        return true;
    }

    private int sessions() throws IOException {
        int port = installation.ensemble().leader().port();
        return Integer.parseInt(FourLetterWord.monitor(port).get("global_sessions"));
    }

    private void countFiles() throws IOException {
        installation.ensemble().awaitAll();
        for (Member server : installation.ensemble().members()) {
            long written =
                    Long.parseLong(FourLetterWord.monitor(server.port()).get("cnt_snapshottime"));
            long kept =
                    Sampler.filesBelow(server.data().toFile()).stream()
                            .filter(file -> file.getName().startsWith("snapshot."))
                            .count();
            counts.add(Of.SNAPSHOTS, written);
            counts.add(Of.PURGED_SNAPSHOTS, written - kept);
        }
        counts.add(
                Of.FILES_OF_THE_BACKUP, Sampler.filesBelow(installation.store().toFile()).size());
    }

    private void report(boolean shifted) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(elapsed().toSeconds() + " seconds");
        lines.add(
                cpuSeconds(ProcessHandle.current())
                        + " seconds of CPU in the test, and "
                        + ProcessHandle.current().children().mapToLong(AgingTest::cpuSeconds).sum()
                        + " in the servers and the backup");
        lines.add(visitors.begun() + " sessions were tried");
        for (Of what : Of.values()) {
            lines.add(
                    counts.get(what)
                            + " "
                            + what.name().toLowerCase(Locale.ROOT).replace('_', ' '));
        }
        lines.add(
                shifted
                        ? "The clocks of servers 1 and 2 have passed 2^31 and 2^32 ms."
                        : "No clock was shifted, because \"unshare --time\" does not work here.");
        lines.add("The medians of the four quarters:");
        curves.all().forEach(curve -> lines.add(curve.toString()));
        lines.forEach(System.out::println);
        Files.write(OUTPUT.resolve("report.txt"), lines);
    }

    private static long cpuSeconds(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toSeconds();
    }
}
