package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.ensemble.LogSince.CatchUp.DIFFERENCE;
import static zabra.interop.ensemble.LogSince.CatchUp.SNAPSHOT;
import static zabra.interop.ensemble.LogSince.CatchUp.TRUNCATION;
import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.interop.server.Await;
import zabra.interop.server.Releases;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;

/**
 * A follower and an observer of ZooKeeper join a busy leader of Zabra at their first attempt, in
 * each way that a leader can bring them up to date. It has the options of {@link ReleasesTest}.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "slows syncs down with LD_PRELOAD")
final class BusyLeaderTest {
    private static final List<ServerKind> KINDS = List.of(ZABRA, ZABRA, REFERENCE, REFERENCE);
    private static final int FOLLOWER = 3;
    private static final int OBSERVER = 4;
    private static final Duration SYNC = Duration.ofMillis(5);
    private static final Duration SLOW_SYNC = Duration.ofMillis(30);
    private static final int SESSION_MILLIS = 120_000;
    private static final String NEVER_COMMITTED = "/never-committed";

    @TempDir Path directory;
    private ServerOptions options;
    private Joins joins;
    private Ensemble ensemble;
    private List<LogSince> truncations = List.of();

    static List<String> releases() {
        return Releases.chosen(List.of("3.8.4"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void eachKindOfJoinSucceedsAtItsFirstAttempt(String release) throws Exception {
        // The leader sends a difference, however much a server has missed.
        options =
                Joins.options(release)
                        .with("snapCount", "1000000")
                        .with("snapshotSizeFactor", "100000");
        Joins.run(
                release,
                () -> start(directory.resolve(release)),
                started -> {
                    joins = started;
                    expectTruncations();
                    withSlowSyncs();
                    underAPipeline();
                    whileANewLeaderWaitsForItsDisk();
                    afterManyWrites();
                });
    }

    private Ensemble start(Path home) throws IOException {
        ensemble =
                SlowSyncs.start(
                        home,
                        KINDS,
                        id -> id == OBSERVER ? options.with("peerType", "observer") : options,
                        SYNC);
        try {
            logAWriteThatIsNeverCommitted();
            joinBeforeTheFirstWrite();
        } catch (IOException | RuntimeException | AssertionError e) {
            ensemble.close();
            throw e;
        }
        return ensemble;
    }

    /** ZooKeeper leads, and logs a write that nobody else gets. Then all servers are killed. */
    private void logAWriteThatIsNeverCommitted() throws IOException {
        // Zabra leads once before, so that the ensemble's id is not its first write afterwards.
        ensemble.makeLeader(ensemble.member(2));
        Member leader = ensemble.member(FOLLOWER);
        ensemble.makeLeader(leader);
        try (RawClient client = RawClient.connect(leader.port(), SESSION_MILLIS)) {
            ours().forEach(Member::freeze);
            client.enqueue(Request.create(NEVER_COMMITTED, null, 0));
            client.flush();
            Await.until(leader + " logs it", Ensemble.PATIENCE, () -> hasLogged(leader));
            ensemble.members().forEach(Member::kill);
        }
        copy(files(leader.data()), directory);
    }

    /** An observer logs only what is committed. So it, too, needs the former leader's files. */
    private void giveBothTheUncommittedWrite() throws IOException {
        for (Member member : theirs()) {
            member.wipe();
            copy(files(directory), member.data());
        }
    }

    private static void copy(List<Path> files, Path dataDir) throws IOException {
        Path target = Files.createDirectories(dataDir.resolve("version-2"));
        for (Path file : files) {
            Files.copy(file, target.resolve(file.getFileName()));
        }
    }

    /** The load cannot run yet: after its first write, a leader sends a snapshot instead. */
    private void joinBeforeTheFirstWrite() throws IOException {
        ours().forEach(ensemble::start);
        ours().forEach(member -> member.awaitServing(Ensemble.PATIENCE));
        giveBothTheUncommittedWrite();
        truncations = theirs().stream().map(LogSince::now).toList();
        theirs().forEach(ensemble::start);
        ensemble.awaitAll();
    }

    private void expectTruncations() {
        joins.name("truncation");
        for (LogSince log : truncations) {
            assertThat(joins.record(log, ensemble.leader(), "").leader()).isEqualTo(ZABRA);
            assertThat(log.catchUps()).startsWith(TRUNCATION);
        }
    }

    private static boolean hasLogged(Member member) throws IOException {
        for (Path file : files(member.data())) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(NEVER_COMMITTED)) {
                return true;
            }
        }
        return false;
    }

    private static List<Path> files(Path dataDir) throws IOException {
        try (Stream<Path> files = Files.list(dataDir.resolve("version-2"))) {
            return files.toList();
        }
    }

    /** A proposal is always open, and it is committed while the follower joins. */
    private void withSlowSyncs() throws IOException {
        SlowSyncs.delay(ensemble.members(), SLOW_SYNC);
        theirs().forEach(Member::stop);
        expectJoins("difference", DIFFERENCE);
        theirs().forEach(Member::stop);
        giveBothTheUncommittedWrite();
        expectJoins("snapshot over an uncommitted write", SNAPSHOT);
    }

    /** One more client keeps hundreds of writes under way. */
    private void underAPipeline() throws Exception {
        AtomicBoolean stopped = new AtomicBoolean();
        try (RawClient client = RawClient.connect(ensemble.leader().port(), SESSION_MILLIS)) {
            client.succeed(Request.create("/pipeline", null, 0));
            FutureTask<Void> writes = new FutureTask<>(() -> write(client, stopped), null);
            Thread.ofPlatform().daemon().start(writes);
            try {
                theirs().forEach(Member::stop);
                expectJoins("difference under a pipeline", DIFFERENCE);
                theirs().forEach(Member::stop);
                theirs().forEach(Member::wipe);
                expectJoins("snapshot under a pipeline", SNAPSHOT);
            } finally {
                stopped.set(true);
            }
            writes.get(Ensemble.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            client.closeSession();
        }
        SlowSyncs.delay(ensemble.members(), SYNC);
    }

    private static void write(RawClient client, AtomicBoolean stopped) {
        try (Pipeline pipeline = new Pipeline(client)) {
            while (!stopped.get()) {
                pipeline.add(Request.setData("/pipeline", new byte[10], -1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The follower acknowledges what it has missed before the leader can tell it to serve. */
    private void whileANewLeaderWaitsForItsDisk() {
        Member follower = ensemble.member(FOLLOWER);
        Member leader = ensemble.leader();
        Member other = ours().get(leader.id() == 1 ? 1 : 0);
        follower.stop();
        joins.awaitWork();
        other.kill();
        leader.kill();
        SlowSyncs.delay(List.of(leader), Duration.ofMillis(200));
        joins.name("new leader with a slow disk");
        joins.elect(() -> {
            ensemble.start(leader);
            ensemble.start(follower);
            follower.awaitServing(Ensemble.PATIENCE);
            SlowSyncs.delay(List.of(leader), SYNC);
        });
        assertThat(ensemble.leader()).isEqualTo(leader);
        joins.join(List.of(other));
    }

    /** The follower logs so fast that it acknowledges transactions before it has them all. */
    private void afterManyWrites() throws IOException {
        Member follower = ensemble.member(FOLLOWER);
        theirs().forEach(Member::stop);
        ensemble.configure(follower, options.unsynced().with("maxBatchSize", "10"));
        try (RawClient client = RawClient.connect(ensemble.leader().port(), SESSION_MILLIS)) {
            try (Pipeline pipeline = new Pipeline(client)) {
                for (int i = 0; i < 20_000; i++) {
                    pipeline.add(Request.setData("/pipeline", new byte[10], -1));
                }
            }
            client.closeSession();
        }
        expectJoins("difference of 20,000 writes", DIFFERENCE);
    }

    private List<Member> ours() {
        return ensemble.members().subList(0, 2);
    }

    private List<Member> theirs() {
        return List.of(ensemble.member(FOLLOWER), ensemble.member(OBSERVER));
    }

    /** Starts both ZooKeepers. Their logs must show that the join was of this kind. */
    private void expectJoins(String name, LogSince.CatchUp kind) {
        joins.name(name);
        for (Joins.Join join : joins.join(theirs())) {
            assertThat(join.leader()).isEqualTo(ZABRA);
            assertThat(join.catchUps()).as(name).startsWith(kind);
        }
        assertThat(theirs()).map(Member::mode).containsExactly("follower", "observer");
    }
}
