package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.peer.SharedLink.TIMEOUT_MILLIS;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.peer.SharedLink.Reader;
import zabra.peer.connection.LongReplyQueue;
import zabra.peer.connection.WaitReason;
import zabra.peer.tenant.LimitText;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;

/** A crowd reads a large znode. All times are simulated, and rates are bytes in a millisecond. */
final class LongRepliesTest {
    private static final int BYTES = 900_000;
    private static final int RATE = 18_750;

    private final PeerHarness server = new PeerHarness();
    private SharedLink link;
    private PeerHarness.Client writer;

    private void start(int lanes, long rate, int bytes) {
        link = new SharedLink(server, lanes);
        writer = server.connect();
        writer.create(1, "/large", "x".repeat(bytes));
        server.sync();
        link.rate = rate;
    }

    private static void ask(List<Reader> crowd) {
        crowd.forEach(each -> each.ask(1, "/large"));
    }

    /** The time until all have a reply. */
    private long await(List<Reader> crowd) {
        long begin = server.millis;
        while (crowd.stream().anyMatch(each -> each.xids.isEmpty())) {
            assertThat(server.millis - begin).isLessThan(200_000);
            link.pass(5);
        }
        return server.millis - begin;
    }

    private static boolean waits(Reader reader) {
        return reader.connection.waitReasons().contains(WaitReason.LONG_REPLIES);
    }

    private LongReplyQueue queue() {
        return server.peer.connections().longReplies();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 200, 900000, 18750",
        "4, 200, 900000, 18750",
        "7, 200, 900000, 18750",
        "4, 100, 900000, 3750",
        "4, 200, 900000, 1250000",
        "4, 1500, 100000, 18750"
    })
    void theLinkStaysBusyAndNoClientWaitsLongForAFrame(int lanes, int count, int bytes, int rate) {
        start(lanes, rate, bytes);
        List<Reader> crowd = link.connect(count);
        ask(crowd);
        assertThat(await(crowd)).isLessThan(50 + 11L * count * bytes / rate / 10);
        assertThat(crowd).allMatch(each -> each.longestSilenceMillis < TIMEOUT_MILLIS / 2);
    }

    @Test
    void theServerDoesNotFightWithOtherSendersForTheLink() {
        start(1, RATE, BYTES);
        link.foreignSenders = 20;
        List<Reader> crowd = link.connect(200);
        ask(crowd);
        await(crowd);
        // A reply needs more than a second here, and may begin just before the client's next ping.
        assertThat(crowd).allMatch(each -> each.longestSilenceMillis < TIMEOUT_MILLIS * 6 / 10);
    }

    @Test
    void theServerRecoversAndSetsNoMoreTimers() {
        start(4, RATE, BYTES);
        List<Reader> crowd = link.connect(100);
        ask(crowd);
        link.pass(2_000);
        crowd.forEach(each -> each.connection.onClosed());
        assertThat(queue().crowds().last().orElseThrow().left()).isPositive();
        link.pass(2_000);
        long timers = link.scheduled;
        link.pass(60_000);
        assertThat(link.scheduled).isEqualTo(timers);
        assertThat(queue().crowds().last()).isEmpty();
        List<Reader> later = link.connect(3);
        ask(later);
        assertThat(later.stream().map(LongRepliesTest::waits)).containsExactly(false, false, true);
    }

    @Test
    void aClientThatWaitsKeepsTheOrderOfItsRepliesAndEvents() {
        start(1, RATE, BYTES);
        List<Reader> crowd = link.connect(100);
        Reader client = crowd.get(70);
        client.ask(1, "/");
        ask(crowd.subList(0, 70));
        client.ask(2, "/large");
        client.ask(3, "/");
        ask(crowd.subList(71, 100));
        writer.setData(2, "/", "new");
        link.pass(500);
        assertThat(waits(client)).isTrue();
        link.pass(5_000);
        assertThat(client.xids).containsExactly(1, ReplyHeader.NOTIFICATION_XID, 2, 3);
    }

    @Test
    void smallReadsAndWritesDoNotWait() {
        start(1, RATE, BYTES);
        ask(link.connect(100));
        writer.frames();
        writer.getData(2, "/", false);
        assertThat(writer.xids()).containsExactly(2);
        writer.create(3, "/other", "x".repeat(BYTES));
        server.sync();
        assertThat(writer.xids()).containsExactly(3);
    }

    @ParameterizedTest
    @CsvSource({
        "0, true, 200",
        "100, true, 200",
        "0, false, 200",
        "300, false, 200",
        "100, false, 3"
    })
    void slowClientsDoNotHoldBackAFastOne(int rate, boolean refuse, int count) {
        start(4, 125_000, BYTES);
        List<Reader> slow = link.connect(count);
        for (Reader each : slow) {
            each.rate = rate;
            each.refuses = refuse;
        }
        List<Reader> fast = link.connect(1);
        ask(slow);
        ask(fast);
        assertThat(await(fast)).isLessThan(refuse ? 100 : 1_100);
    }

    /** Each client alone needs one or three seconds. */
    @ParameterizedTest
    @CsvSource({"900", "300"})
    void clientsWithSlowLinksOfTheirOwnSoonReadAllAtOnce(int rate) {
        start(4, 1_250_000, BYTES);
        List<Reader> crowd = link.connect(200);
        for (Reader each : crowd) {
            each.rate = rate;
            each.repeats = "/large";
        }
        ask(crowd);
        assertThat(await(crowd)).isLessThan(BYTES / rate + 4_000);
        crowd.forEach(each -> each.xids.clear());
        link.pass(9_000);
        assertThat(crowd.stream().mapToInt(each -> each.xids.size()).sum())
                .isGreaterThan(200 * (9_000 * rate / BYTES) * 85 / 100);
    }

    @ParameterizedTest
    @CsvSource({"100, 250", "30, 125", "12, 125"})
    void fastClientsAreServedAtOnceBesideSlowOnesThatKeepReading(int count, int rate) {
        start(4, 1_250_000, BYTES);
        List<Reader> slow = link.connect(count);
        List<Reader> fast = link.connect(20);
        for (Reader each : slow) {
            each.rate = rate;
            each.repeats = "/large";
        }
        ask(slow);
        for (int round = 0; round < 20; round++) {
            fast.forEach(each -> each.xids.clear());
            ask(fast);
            assertThat(await(fast)).as("round " + round).isLessThan(round == 0 ? 3_000 : 700);
            link.pass(1_000);
        }
    }

    @Test
    void aShorterReplyPassesTheCrowd() {
        start(1, 2_500, BYTES);
        writer.create(2, "/short", "x".repeat(50_000));
        List<Reader> crowd = link.connect(61);
        ask(crowd.subList(0, 30));
        crowd.get(30).ask(1, "/short");
        ask(crowd.subList(31, 61));
        assertThat(await(crowd.subList(30, 31))).isLessThan(200);
    }

    @Test
    void aSlowLinkIsProtectedAlsoWhileOneClientIsFast() {
        start(4, RATE, BYTES);
        Reader busy = link.connect(1).getFirst();
        busy.repeats = "/large";
        busy.ask(1, "/large");
        link.pass(1_000);
        List<Reader> crowd = link.connect(200);
        ask(crowd);
        assertThat(await(crowd)).isLessThan(13_000);
        assertThat(crowd).allMatch(each -> each.longestSilenceMillis < TIMEOUT_MILLIS / 2);
    }

    @Test
    void aLongReplyThatHasArrivedTakesNoRoomWhileShorterOnesFollow() {
        start(1, 125_000, BYTES);
        writer.create(2, "/medium", "x".repeat(40_000));
        server.sync();
        List<Reader> busy = link.connect(2);
        for (Reader each : busy) {
            each.rate = 300;
            each.repeats = "/medium";
        }
        ask(busy);
        busy.forEach(each -> each.ask(2, "/medium"));
        link.pass(10_000);
        for (int round = 0; round < 2; round++) {
            List<Reader> crowd = link.connect(20);
            ask(crowd);
            assertThat(await(crowd)).isLessThan(500);
            link.pass(3_000);
        }
    }

    /** The first client is measured, the third gets the next turn, and the last one waits. */
    @ParameterizedTest
    @CsvSource({"0", "2", "70"})
    void anErrorInOneConnectionEndsOnlyThatConnection(int index) {
        start(1, RATE, BYTES);
        List<Reader> crowd = link.connect(100);
        ask(crowd);
        Reader broken = crowd.remove(index);
        broken.broken = true;
        assertThat(await(crowd)).isLessThan(6_000);
        assertThat(broken.connection.isOpen()).isFalse();
        link.pass(2_000);
        List<Reader> later = link.connect(3);
        ask(later);
        assertThat(later.stream().map(LongRepliesTest::waits)).containsExactly(false, false, true);
    }

    @Test
    void theRepliesToAWaitingClientsPingsWaitForTheLease() {
        start(1, 3_750, BYTES);
        List<Reader> crowd = link.connect(100);
        Reader client = crowd.get(70);
        ask(crowd);
        link.pass(TIMEOUT_MILLIS / 3 + 50);
        assertThat(client.pings).isOne();
        server.peer.lease().renew(server.millis - TIMEOUT_MILLIS / 6);
        link.pass(TIMEOUT_MILLIS / 3);
        assertThat(client.pings).isOne();
        server.peer.lease().renew(server.millis);
        link.pass(50);
        assertThat(client.pings).isEqualTo(2);
        assertThat(waits(client)).isTrue();
    }

    /** The crowd needs 10 or 48 s. The client has been idle for a part of its patience. */
    @ParameterizedTest
    @CsvSource({"18750, 0", "18750, 1000", "18750, 1900", "3750, 0", "3750, 1900"})
    void aClientThatSendsNoPingsGetsItsReplyBeforeItLeaves(int rate, int idleMillis) {
        start(4, rate, BYTES);
        Reader silent = link.connect(1).getFirst();
        silent.pingsWhileWaiting = false;
        link.pass(idleMillis);
        List<Reader> crowd = link.connect(200);
        ask(crowd.subList(0, 100));
        silent.ask(1, "/large");
        ask(crowd.subList(100, 200));
        await(List.of(silent));
        assertThat(silent.longestSilenceMillis).isLessThan(TIMEOUT_MILLIS * 2 / 3);
    }

    @Test
    void aReadThatHasWaitedForALimitAsLongAsItCanDoesNotWaitForTheCrowd() {
        start(4, 3_750, BYTES);
        writer.request(
                -4, OpCode.AUTH, out -> out.writeInt(0).writeString("digest").writeString("a:b"));
        server.peer
                .connections()
                .administer((_, _) -> {}, List.of(writer.connection.identities().getLast()));
        writer.create(2, "/limited", "x".repeat(BYTES));
        writer.create(3, LimitText.PATH, "l path=/limited bytes=1000");
        List<Reader> silent = link.connect(3);
        for (Reader each : silent) {
            each.pingsWhileWaiting = false;
            each.leaves = true;
            each.repeats = "/limited";
            each.ask(1, "/limited");
        }
        link.pass(8_000);
        ask(link.connect(200));
        link.pass(20_000);
        assertThat(silent).allMatch(each -> each.connection.isOpen() && each.xids.size() < 12);
    }

    @Test
    void aClientThatSendsNoPingsDoesNotWaitForSlowRepliesThatKeepTheRoom() {
        start(1, 1_250_000, BYTES);
        Reader silent = link.connect(1).getFirst();
        silent.pingsWhileWaiting = false;
        List<Reader> slow = link.connect(2);
        link.pass(800);
        slow.forEach(each -> each.rate = 450);
        ask(slow);
        link.pass(500);
        slow.forEach(each -> each.rate = 200);
        link.pass(500);
        silent.ask(1, "/large");
        assertThat(waits(silent)).isTrue();
        assertThat(await(List.of(silent))).isLessThan(500);
    }

    /** The link carries 83 replies until the clients leave. An even share would finish none. */
    @Test
    void aCrowdThatSendsNoPingsGetsAsManyRepliesAsTheLinkCarries() {
        start(4, RATE, BYTES);
        List<Reader> crowd = link.connect(200);
        for (Reader each : crowd) {
            each.pingsWhileWaiting = false;
            each.leaves = true;
        }
        ask(crowd);
        link.pass(TIMEOUT_MILLIS);
        assertThat(crowd).filteredOn(each -> !each.xids.isEmpty()).hasSizeGreaterThan(75);
    }

    @Test
    void clientsThatSendNoPingsDoNotStarveTheOthers() {
        start(4, RATE, BYTES);
        List<Reader> silent = link.connect(70);
        for (Reader each : silent) {
            each.pingsWhileWaiting = false;
            each.repeats = "/large";
        }
        ask(silent);
        link.pass(3_000);
        List<Reader> crowd = link.connect(10);
        ask(crowd);
        assertThat(await(crowd)).isLessThan(15_000);
    }

    /** Rust's crate {@code zookeeper} sends no pings while it waits, and does not leave. */
    @Test
    void noReadWaitsUntilItsSessionExpires() {
        start(4, RATE, BYTES);
        List<Reader> crowd = link.connect(200);
        crowd.forEach(each -> each.pingsWhileWaiting = false);
        ask(crowd);
        link.pass(TIMEOUT_MILLIS * 5 / 6);
        assertThat(crowd).allMatch(each -> each.connection.isOpen() && !waits(each));
    }

    /** The crowd needs 48 s, and the client gets an event twice a second. */
    @ParameterizedTest
    @CsvSource({"1, true", "5, true", "1, false"})
    void aFrozenClientOrALostMachineLosesItsSessionInACrowd(int reads, boolean machineWorks) {
        start(1, 3_750, BYTES);
        List<Reader> crowd = link.connect(200);
        List<Reader> watchers = crowd.subList(139, 141);
        watchers.forEach(each -> each.watchAlways("/"));
        link.pass(50);
        Reader frozen = watchers.getLast();
        frozen.frozen = true;
        frozen.rate = machineWorks ? frozen.rate : 0;
        ask(crowd);
        for (int xid = 2; xid <= reads; xid++) {
            frozen.ask(xid, "/large");
        }
        for (int millis = 0; millis < 2 * TIMEOUT_MILLIS + 2_000; millis += 500) {
            writer.setData(2, "/", "x");
            link.pass(500);
        }
        assertThat(frozen.connection.isOpen()).isFalse();
        assertThat(waits(watchers.getFirst())).isTrue();
    }
}
