package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.peer.access.StoredAccess;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.replica.ReplicaMemory;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.SetWatches;
import zabra.protocol.WatcherEvent;

/** Watches and their events stay within the memory budget. */
@Tag("slow")
@Tag("mutation")
final class WatchMemoryTest {
    private static final String LONG = "/" + "n".repeat(100_000);
    private static final List<String> CACHED =
            IntStream.range(0, 2_000).mapToObj(i -> "/" + "c".repeat(1_000) + i).toList();

    private final PeerHarness harness = new PeerHarness(MemoryLimits.ofHeap(32L << 20));
    private final PeerHarness.Client writer = harness.connect();

    private PeerHarness.Client watcher(int mode) {
        PeerHarness.Client client = harness.connect();
        client.request(1, OpCode.ADD_WATCH, out -> out.writeString("/").writeInt(mode));
        client.frames();
        client.transport.full = true;
        return client;
    }

    private static List<String> paths(PeerHarness.Client client) {
        return client.frames().stream()
                .map(frame -> {
                    ReplyHeader.read(frame);
                    return WatcherEvent.read(frame).path();
                })
                .toList();
    }

    private static void exists(PeerHarness.Client client, String path) {
        client.request(1, OpCode.EXISTS, out -> out.writeString(path).writeBoolean(true));
    }

    @Test
    void manyWatchersShareTheEventsOfOneTransaction() {
        List<String> paths = IntStream.range(10_000, 20_000).mapToObj(i -> "/e" + i).toList();
        paths.forEach(
                path -> writer.request(1, OpCode.CREATE, PeerHarness.createBody(path, "", 1)));
        harness.pass(0);
        List<PeerHarness.Client> watchers =
                IntStream.range(0, 100).mapToObj(i -> watcher(i % 2)).toList();
        writer.request(2, OpCode.CLOSE_SESSION, _ -> {});
        harness.pass(0);
        assertThat(harness.used(MemoryKind.EVENTS) + harness.used(MemoryKind.UNREAD))
                .isLessThan(5L << 20);
        for (int i = 0; i < watchers.size(); i++) {
            watchers.get(i).readAll();
            assertThat(paths(watchers.get(i)))
                    .isEqualTo(i % 2 == 1 ? paths : Collections.nCopies(paths.size(), "/"));
        }
        assertThat(harness.used(MemoryKind.EVENTS)).isZero();
    }

    /** Returns the number of writes. The last one is not answered. */
    private int writeUntilEventsFillTheBudget() {
        writer.create(1, LONG, "");
        int writes = 1;
        for (harness.pass(2); !writer.frames().isEmpty(); harness.pass(2)) {
            assertThat(writes++).isLessThan(200);
            writer.setData(2, LONG, "");
        }
        return writes;
    }

    @Test
    void writesWaitForAWatcherThatCatchesUp() {
        PeerHarness.Client watcher = watcher(1);
        int writes = writeUntilEventsFillTheBudget();
        watcher.readAll();
        harness.pass(2);
        assertThat(writer.frames()).hasSize(1);
        assertThat(paths(watcher).stream().filter(LONG::equals).count()).isEqualTo(writes);
    }

    @Test
    void aWatcherThatDoesNotCatchUpIsDisconnected() {
        PeerHarness.Client watcher = watcher(1);
        writeUntilEventsFillTheBudget();
        harness.pass(ReplicaMemory.EVENTS_WAIT_MILLIS);
        harness.pass(2);
        assertThat(watcher.transport.aborted).isTrue();
        assertThat(harness.limits).containsExactly(Limit.EVENTS);
        assertThat(writer.frames()).hasSize(1);
    }

    @Test
    void aWatcherThatReadsGetsAllEventsBesideOneThatDoesNot() {
        PeerHarness.Client reading = watcher(1);
        reading.readAll();
        PeerHarness.Client stalled = watcher(1);
        int writes = writeUntilEventsFillTheBudget();
        harness.pass(ReplicaMemory.EVENTS_WAIT_MILLIS);
        harness.pass(2);
        assertThat(stalled.transport.aborted).isTrue();
        assertThat(reading.transport.aborted).isFalse();
        assertThat(paths(reading).stream().filter(LONG::equals).count()).isEqualTo(writes);
    }

    @Test
    void aTrialHoldsTheEventOfAModestClientBesideAFlood() {
        writer.logInAsSuper();
        writer.create(1, StoredAccess.PATH, StoredAccess.NONE.trying("protect /", 10_000).text());
        harness.pass(2);
        assertThat(writer.errors()).containsOnly(ErrorCode.OK);
        PeerHarness.Client flood = harness.connect();
        PeerHarness.Client modest = harness.connect();
        // The socket of the flood is not closed yet when the other event comes.
        for (int i = 0; i < 100 && !flood.transport.aborted; i++) {
            restoreWatchOfADeletedZnode(flood, LONG + i);
        }
        restoreWatchOfADeletedZnode(modest, "/gone");
        assertThat(harness.limits).containsExactly(Limit.HELD_EVENTS);
        harness.pass(11_000);
        assertThat(modest.xids()).containsExactly(-8, -1);
    }

    private void restoreWatchOfADeletedZnode(PeerHarness.Client client, String path) {
        var watches = new SetWatches(0, List.of(path), List.of(), List.of(), List.of(), List.of());
        client.request(-8, OpCode.SET_WATCHES, out -> watches.write(out, OpCode.SET_WATCHES));
        harness.pass(2);
    }

    @Test
    void aGreedyWatcherIsRefusedAndAModestOneIsNot() {
        for (int i = 0; i < 200_000; i++) {
            exists(writer, "/missing" + i);
        }
        assertThat(writer.errors().stream().distinct())
                .containsExactly(ErrorCode.NONODE, ErrorCode.SYSTEMERROR);
        PeerHarness.Client modest = harness.connect();
        exists(modest, "/missing-as-well");
        assertThat(modest.errors()).containsExactly(ErrorCode.NONODE);
        harness.pass(1000);
        assertThat(writer.transport.closed).isFalse();
        writer.connection.onClosed();
        harness.pass(2);
        harness.pass(2);
        assertThat(harness.used(MemoryKind.WATCHES)).isBetween(1L, 200L);
        // The watch that is left survives the shrinking of the tables.
        harness.pass(1000);
        modest.create(2, "/missing-as-well", "");
        harness.pass(2);
        assertThat(modest.xids()).containsExactly(-1, 2);
    }

    @Test
    void watchesThatCannotBeRestoredCloseTheConnection() {
        for (int i = 0; i < 100; i++) {
            SetWatches watches =
                    new SetWatches(
                            0, List.of(), List.of(LONG + i), List.of(), List.of(), List.of());
            writer.request(-8, OpCode.SET_WATCHES, out -> watches.write(out, OpCode.SET_WATCHES));
        }
        assertThat(writer.errors())
                .containsOnly(ErrorCode.OK)
                .hasSize(harness.peer.watches().count());
        assertThat(writer.transport.closed).isTrue();
    }

    @Test
    void onlyTheGreedyWatcherSuffersWhenTheRoomShrinks() {
        PeerHarness.Client modest = harness.connect();
        for (int i = 0; i < 70; i++) {
            exists(writer, LONG + i);
        }
        harness.peer.budget().of(MemoryKind.IDENTITIES).add(10L << 20);
        harness.pass(2);
        exists(modest, "/missing");
        assertThat(modest.errors()).containsExactly(ErrorCode.NONODE);
        harness.pass(1000);
        assertThat(writer.transport.aborted).isTrue();
        assertThat(harness.limits).containsExactly(Limit.WATCHER);
    }

    /** Sets watches until the server refuses one. */
    private PeerHarness.Client leak() {
        PeerHarness.Client leaker = harness.connect();
        for (int i = 0; !leaker.errors().contains(ErrorCode.SYSTEMERROR); i++) {
            exists(leaker, "/leaked-" + "n".repeat(1_000) + i);
        }
        harness.pass(1000);
        return leaker;
    }

    /**
     * Creates znodes until they take this part of the stored part. Returns the errors.
     *
     * @param watcher a client whose socket closes if the server disconnects that client
     */
    private Set<ErrorCode> growTreeTo(int percent, PeerHarness.Client watcher) {
        boolean closed = false;
        long bytes = harness.peer.budget().limits().storedBytesMax() * percent / 100;
        Set<ErrorCode> errors = new HashSet<>();
        while (harness.used(MemoryKind.TREE) < bytes && !errors.contains(ErrorCode.SYSTEMERROR)) {
            writer.create(1, "/n" + harness.peer.tree().lastZxid(), "x".repeat(50_000));
            harness.pass(2);
            errors.addAll(writer.errors());
            if (watcher.transport.aborted && !closed) {
                watcher.connection.onClosed();
                closed = true;
            }
        }
        return errors;
    }

    @Test
    void aLeakOfWatchesStopsNoCreate() {
        growTreeTo(50, writer);
        PeerHarness.Client leaker = leak();
        writer.create(1, "/lock", "");
        harness.pass(2);
        assertThat(writer.errors()).containsExactly(ErrorCode.OK);
        assertThat(leaker.transport.aborted).isFalse();

        assertThat(growTreeTo(90, leaker)).containsExactly(ErrorCode.OK);
        assertThat(leaker.transport.aborted).isTrue();
    }

    @Test
    void aLeakOfWatchesKeepsNoTreeFull() {
        long stored = harness.peer.budget().limits().storedBytesMax();
        Account others = harness.peer.budget().of(MemoryKind.IDENTITIES);
        others.add(stored);
        harness.pass(2);
        assertThat(harness.peer.replica().isFull()).isTrue();
        PeerHarness.Client leaker = harness.connect();
        for (int i = 0; i < 5; i++) {
            exists(leaker, LONG + i);
        }
        // Without the leak, 6 % would be free now.
        others.add(-stored * 6 / 100 - harness.peer.budget().storedBytes() + stored);
        harness.pass(2);
        assertThat(harness.peer.replica().isFull()).isFalse();
        assertThat(leaker.transport.aborted).isTrue();
    }

    @Test
    void aLeakOfWatchesLeavesRoomForTheManyWatchesOfAnotherClient() {
        PeerHarness.Client leaker = leak();
        for (int i = 0; i < 16_000; i++) {
            exists(writer, "/cached" + i);
        }
        harness.run();
        assertThat(writer.errors()).containsOnly(ErrorCode.NONODE);
        assertThat(leaker.transport.aborted).isTrue();
    }

    @Test
    void aFullTreeDisconnectsNoClientWithAUsualNumberOfWatches() {
        PeerHarness.Client cache = harness.connect();
        for (int i = 0; i < 2_000; i++) {
            exists(cache, "/cached" + i);
        }
        assertThat(growTreeTo(200, cache)).contains(ErrorCode.SYSTEMERROR);
        harness.pass(1000);
        assertThat(cache.transport.aborted).isFalse();
    }

    @Test
    void aLeakStopsNoCreateIfItsClientClosesTheSessionAndReadsNothing() {
        growTreeTo(50, writer);
        PeerHarness.Client leaker = leak();
        leaker.transport.full = true;
        leaker.request(2, OpCode.CLOSE_SESSION, _ -> {});
        harness.pass(2);
        assertThat(growTreeTo(90, leaker)).containsExactly(ErrorCode.OK);
    }

    private PeerHarness.Client cache(String prefix, int watches) {
        PeerHarness.Client cache = harness.connect();
        IntStream.range(0, watches).forEach(i -> exists(cache, prefix + i));
        harness.pass(2);
        return cache;
    }

    /** Watches existing znodes that take a fifth of the stored part. */
    private PeerHarness.Client largeCache() {
        CACHED.forEach(path -> writer.create(1, path, ""));
        harness.pass(2);
        assertThat(writer.errors()).containsOnly(ErrorCode.OK);
        PeerHarness.Client cache = harness.connect();
        CACHED.forEach(path -> exists(cache, path));
        assertThat(cache.errors()).containsOnly(ErrorCode.OK);
        harness.pass(2);
        return cache;
    }

    @Test
    void aCacheKeepsItsWatchesBesideAFullTreeAndALeak() {
        PeerHarness.Client cache = largeCache();
        PeerHarness.Client leaker = leak();
        assertThat(growTreeTo(200, leaker)).contains(ErrorCode.SYSTEMERROR);
        assertThat(leaker.transport.aborted).isTrue();

        CACHED.forEach(path -> writer.setData(1, path, ""));
        harness.pass(1000);
        assertThat(paths(cache)).isEqualTo(CACHED);
        // The tree does not take the room of the watches that have fired.
        writer.frames();
        assertThat(growTreeTo(95, cache)).contains(ErrorCode.SYSTEMERROR);

        CACHED.forEach(path -> exists(cache, path));
        CACHED.forEach(path -> exists(cache, path));
        assertThat(cache.errors()).containsOnly(ErrorCode.OK);
        harness.pass(1000);
        assertThat(cache.transport.aborted).isFalse();
    }

    /** The client returns to the session of {@link #writer}, and restores its watches. */
    private PeerHarness.Client returnWith(List<String> missing) {
        PeerHarness.Client client = harness.new Client();
        client.connect(writer.sessionId, writer.password);
        harness.pass(2);
        if (!ConnectResponse.read(client.frames().getFirst()).isRefused()) {
            for (String path : missing) {
                var watches =
                        new SetWatches(
                                0, List.of(), List.of(path), List.of(), List.of(), List.of());
                client.request(
                        -8, OpCode.SET_WATCHES, out -> watches.write(out, OpCode.SET_WATCHES));
            }
        }
        return client;
    }

    private boolean hasSession(PeerHarness.Client client) {
        return harness.peer.tree().sessions().containsKey(client.sessionId);
    }

    @Test
    void aSessionEndsIfItsWatchesNeverFit() {
        List<String> tooMany = IntStream.range(0, 100).mapToObj(i -> LONG + i).toList();
        int timeoutMillis = writer.connection.session().timeoutMillis();
        for (int millis = 0; hasSession(writer); millis += 1_000) {
            assertThat(millis).isLessThan(2 * timeoutMillis + 10_000);
            PeerHarness.Client returned = returnWith(tooMany);
            assertThat(returned.transport.closed).isTrue();
            returned.connection.onClosed();
            harness.pass(1_000);
        }
    }

    @Test
    void aSessionLivesOnIfItsWatchesFitAtTheNextReturn() {
        int timeoutMillis = writer.connection.session().timeoutMillis();
        returnWith(IntStream.range(0, 100).mapToObj(i -> LONG + i).toList()).connection.onClosed();
        harness.pass(1_000);

        PeerHarness.Client returned = returnWith(List.of("/a", "/b"));
        assertThat(returned.connection.isSessionless()).isFalse();
        for (int millis = 0; millis < 3 * timeoutMillis; millis += 1_000) {
            returned.request(-2, OpCode.PING, _ -> {});
            harness.pass(1_000);
        }
        assertThat(returned.errors()).containsOnly(ErrorCode.OK);
        returned.create(1, "/a", "");
        harness.pass(2);
        assertThat(returned.xids()).containsExactly(-1, 1);
    }

    @Test
    void aSilentClientKeepsItsSessionIfItsWatchesFitAtLast() {
        List<String> tooMany = IntStream.range(0, 100).mapToObj(i -> LONG + i).toList();
        int timeoutMillis = writer.connection.session().timeoutMillis();
        for (int millis = 0; millis < 2 * timeoutMillis - 2_000; millis += 1_000) {
            returnWith(tooMany).connection.onClosed();
            harness.pass(1_000);
        }
        assertThat(returnWith(List.of("/a")).errors()).containsExactly(ErrorCode.OK);
        for (int millis = 0; millis < timeoutMillis / 3; millis += 500) {
            harness.pass(500);
        }
        assertThat(hasSession(writer)).isTrue();
    }

    @Test
    void aSilentConnectionThatHasRestoredItsWatchesEndsAtTheNextReturn() {
        returnWith(IntStream.range(0, 100).mapToObj(i -> LONG + i).toList()).connection.onClosed();
        harness.pass(1_000);
        PeerHarness.Client silent = returnWith(List.of("/a"));
        harness.pass(500);
        harness.pass(500);

        assertThat(returnWith(List.of("/a")).errors()).containsExactly(ErrorCode.OK);
        assertThat(silent.transport.aborted).isTrue();
    }

    /** Charges other memory, until this percentage of the stored part is in use. */
    private void fillTo(int percent) {
        long bytes = harness.peer.budget().limits().storedBytesMax() * percent / 100;
        Account others = harness.peer.budget().of(MemoryKind.IDENTITIES);
        others.add(bytes - harness.peer.budget().storedBytes());
        harness.pass(2);
    }

    @Test
    void noSecondClientIsDisconnectedWhileTheWatchesOfTheFirstAreRemoved() {
        PeerHarness.Client first = cache("/a", 10_500);
        PeerHarness.Client second = cache("/b", 10_000);
        fillTo(102);
        assertThat(first.transport.aborted).isTrue();
        // Each turn has time for only one slice.
        harness.millisPerReading = 5;
        first.connection.onClosed();
        harness.pass(2);
        assertThat(harness.peer.watches().count()).isEqualTo(10_000);
        assertThat(second.transport.aborted).isFalse();
    }

    @Test
    void aTreeThatIsFullWithoutAnyWatchesDisconnectsNobodyWithinTheLimitOfWatches() {
        fillTo(101);
        PeerHarness.Client cache = cache("/cached", 4_500);
        harness.pass(1000);
        assertThat(cache.errors()).containsOnly(ErrorCode.NONODE);
        assertThat(cache.transport.aborted).isFalse();
    }
}
