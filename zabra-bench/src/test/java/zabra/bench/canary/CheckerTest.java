package zabra.bench.canary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import zabra.bench.canary.Answer.Content;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;
import zabra.protocol.Stat;
import zabra.protocol.Zxid;

/** Each history that proves a fault stands beside a similar one that ZooKeeper allows. */
final class CheckerTest {
    private static final String NOTHING = "nothing";
    private static final String ZNODE = "/canary/one";
    private static final long CZXID = Zxid.of(1, 0);
    private static final long TIMEOUT_MICROS = 30_000_000;
    private static final int SYNC_GET_SET = 0;
    private static final int SET_GET = 1;
    private static final int GET_SET = 3;
    private static final int SET_SET_GET = 4;

    private final Set<Integer> open = new TreeSet<>(List.of(1, 2));
    private final Verdict verdict = new Verdict();
    private final Checker checker =
            new Checker(
                    new Probes(ZNODE, "run"),
                    verdict,
                    open,
                    List.of(new Write(0, "a:1", "0x1", "old 1", 10, "0x100000000", "0x10000000a")));

    /** The data of each version, as far as the test has let it be written. */
    private final List<String> data = new ArrayList<>();

    private int version = 10;
    private long epoch = 1;
    private long notified = Long.MAX_VALUE;
    private long nowMicros;

    CheckerTest() {
        for (int i = 0; i <= version; i++) {
            data.add(i == version ? "old 1" : "older " + i);
        }
    }

    private interface Reply {
        Answer to(Probe probe);
    }

    private Answer answer(Probe probe, ErrorCode code, Content content) {
        return new Answer(probe, new Answer.Origin(0, "a:1", 1), code, content, notified);
    }

    private Reply failure(ErrorCode code) {
        return probe -> answer(probe, code, Content.NONE);
    }

    private Reply done() {
        return failure(ErrorCode.OK);
    }

    private Reply value(String text, int at, long inEpoch) {
        return probe ->
                answer(probe, ErrorCode.OK, Content.of(text, CZXID, Zxid.of(inEpoch, at), at));
    }

    private Reply read(int at) {
        return probe -> value(data.get(at), at, 1).to(probe);
    }

    private Reply written() {
        return probe -> {
            data.add(probe.data());
            return value(probe.data(), ++version, epoch).to(probe);
        };
    }

    private Reply writtenAs(int at) {
        return probe -> value(probe.data(), at, epoch).to(probe);
    }

    private Reply names(String... names) {
        return probe ->
                answer(probe, ErrorCode.OK, new Content("", Content.NONE.stat(), List.of(names)));
    }

    private Reply parent(long pzxid) {
        Stat stat = new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, pzxid);
        return probe -> answer(probe, ErrorCode.OK, new Content("", stat, List.of()));
    }

    private String judge(Checker.Round round, Reply... replies) {
        assertThat(round.probes()).hasSameSizeAs(replies);
        List<Answer> answers = new ArrayList<>();
        for (Reply reply : replies) {
            answers.add(reply.to(round.probes().get(answers.size())));
        }
        checker.judge(round, answers, nowMicros);
        return verdict.take()
                .map(event ->
                        event instanceof Event.Broken broken
                                ? broken.guarantee().toString()
                                : ((Event.Notice) event).message())
                .orElse(NOTHING);
    }

    private String round(int session, int turn, Reply... replies) {
        return judge(checker.begin(session, turn), replies);
    }

    private void fine(int session, int turn, Reply... replies) {
        assertThat(round(session, turn, replies)).isEqualTo(NOTHING);
    }

    @Test
    void aWriteOfTheEarlierRunMustStay() {
        assertThat(round(1, SYNC_GET_SET, done(), read(9), writtenAs(10))).isEqualTo("write-kept");
    }

    private String look(ErrorCode barrier, Reply read) {
        return judge(checker.beginLook(1), failure(barrier), read);
    }

    @Test
    void aLookFindsALossWithoutAWrite() {
        assertThat(look(ErrorCode.NONODE, read(9))).isEqualTo("write-kept");
    }

    @Test
    void aLookBehindNoTransactionMayLag() {
        assertThat(look(ErrorCode.NOAUTH, read(9))).isEqualTo(NOTHING);
    }

    @Test
    void aLookAcceptsAFewWritesThatTheStateFileLacksButNotMany() {
        assertThat(look(ErrorCode.NONODE, value("old 7", 13, 1))).isEqualTo(NOTHING);
        assertThat(look(ErrorCode.NONODE, value("old 99", 60, 1))).contains("an old copy");
    }

    @Test
    void writesThatOverlapMayHaveAnyOrder() {
        Checker.Round slow = checker.begin(1, GET_SET);
        fine(2, GET_SET, read(10), writtenAs(12));
        assertThat(judge(slow, read(10), writtenAs(11))).isEqualTo(NOTHING);
        assertThat(checker.lastWrites().getLast().version()).isEqualTo(12);
    }

    @Test
    void butNotOneVersion() {
        Checker.Round slow = checker.begin(1, GET_SET);
        fine(2, GET_SET, read(10), writtenAs(11));
        assertThat(judge(slow, read(10), writtenAs(11))).isEqualTo("write-kept");
    }

    @Test
    void anUnansweredWriteMayTakeEffectLateButOnlyOnce() {
        Checker.Round lost = checker.begin(1, SET_GET);
        String late = lost.probes().getFirst().data();
        judge(lost, failure(ErrorCode.CONNECTIONLOSS), failure(ErrorCode.CONNECTIONLOSS));
        fine(1, SET_GET, writtenAs(11), value(late, 12, 1));
        assertThat(round(1, SET_GET, writtenAs(13), value(late, 14, 1))).isEqualTo("write-once");
    }

    @Test
    void soMayOneOfTheEarlierRun() {
        fine(1, SET_GET, writtenAs(11), value("old 2", 12, 1));
    }

    @Test
    void anotherSessionMaySeeOlderData() {
        fine(1, SET_GET, written(), read(11));
        fine(2, GET_SET, read(9), written());
        assertThat(round(1, GET_SET, read(10), written())).isEqualTo("session-order");
    }

    @Test
    void writesOfOneSessionKeepTheirOrder() {
        assertThat(
                        round(
                                1,
                                SET_SET_GET,
                                writtenAs(12),
                                writtenAs(11),
                                failure(ErrorCode.CONNECTIONLOSS)))
                .isEqualTo("session-order");
    }

    @Test
    void aSyncMustShowTheWritesOfItsEpoch() {
        fine(1, SET_GET, written(), read(11));
        assertThat(round(2, SYNC_GET_SET, done(), read(10), written())).isEqualTo("sync-current");
    }

    @Test
    void anOldLeaderMayAnswerASync() {
        epoch = 2;
        fine(1, GET_SET, read(10), written());
        fine(2, SYNC_GET_SET, done(), read(10), failure(ErrorCode.CONNECTIONLOSS));
    }

    @Test
    void anUnansweredSyncPromisesNothing() {
        fine(2, SYNC_GET_SET, failure(ErrorCode.CONNECTIONLOSS), read(9), written());
    }

    @Test
    void aVersionHasOneValue() {
        assertThat(round(1, GET_SET, value("other", 10, 1), written())).isEqualTo("same-data");
    }

    @Test
    void aStrangersWriteIsNoAccusation() {
        assertThat(round(1, GET_SET, value("hello", 11, 1), writtenAs(12)))
                .startsWith("Somebody else has written to " + ZNODE);
    }

    @Test
    void aWatchMustFireOnlyAfterAChange() {
        notified = 0;
        fine(1, SET_GET, written(), read(11));
        fine(1, GET_SET, read(11), written());
        assertThat(round(1, GET_SET, read(12), written())).isEqualTo("watch-fires");
    }

    private String absent(long pzxid) {
        Reply none = failure(ErrorCode.NONODE);
        fine(1, SET_GET, none, none);
        fine(1, 0, none, none, parent(pzxid));
        return round(2, 0, none, none, parent(pzxid));
    }

    @Test
    void aDeleteIsNoLoss() {
        assertThat(absent(Zxid.of(1, 11))).startsWith("Somebody has deleted " + ZNODE);
    }

    @Test
    void aZnodeThatNobodyHasDeletedIsLost() {
        assertThat(absent(Zxid.of(1, 9))).isEqualTo("write-kept");
    }

    @Test
    void aMissingZnodeStaysOpenIfTheRunEndsBeforeAServerShowsItsParent() {
        Reply none = failure(ErrorCode.NONODE);
        assertThat(checker.missesZnode()).isFalse();
        fine(1, SET_GET, none, none);
        assertThat(checker.missesZnode()).isTrue();
        checker.finish();
        assertThat(verdict.take()).isEmpty();
        assertThat(checker.lastWrites()).isNotEmpty();
    }

    @Test
    void aWriteFromBeforeTheDeleteShowsNoSecondEnsemble() {
        Checker.Round slow = checker.begin(2, GET_SET);
        fine(1, SET_GET, failure(ErrorCode.NONODE), failure(ErrorCode.NONODE));
        assertThat(judge(slow, read(10), written())).isEqualTo(NOTHING);
        assertThat(round(2, 0, written(), parent(0), parent(0))).isEqualTo("same-data");
    }

    /** Lets the session take a ticket, and see only that one. */
    private String acquire(int session) {
        fine(session, Checker.LOCK_TURN, written(), names());
        Checker.Round take = checker.begin(session, Checker.LOCK_TURN);
        String ticket =
                take.probes().getFirst().path().substring(ZNODE.length() + 1)
                        + "000000000"
                        + session;
        assertThat(judge(take, names(ticket), written(), names(ticket))).isEqualTo(NOTHING);
        return ticket;
    }

    @Test
    void twoGrantsAreAFaultIfTheOlderTicketStillExists() {
        acquire(1);
        acquire(2);
        assertThat(round(1, Checker.LOCK_TURN, done(), written())).isEqualTo("one-holder");
    }

    @Test
    void aHolderMayLoseItsSessionUnnoticed() {
        acquire(1);
        acquire(2);
        fine(2, Checker.LOCK_TURN, done(), written());
        Reply expired = failure(ErrorCode.SESSIONEXPIRED);
        fine(1, Checker.LOCK_TURN, expired, expired);
    }

    @Test
    void theNextGrantMayComeBeforeTheReplyToARelease() {
        acquire(1);
        Checker.Round release = checker.begin(1, Checker.LOCK_TURN);
        acquire(2);
        assertThat(judge(release, done(), written())).isEqualTo(NOTHING);
    }

    private String leaveWithTicket(ErrorCode close) {
        String ticket = acquire(1);
        open.remove(1);
        checker.onLeft(1, failure(close).to(new Probe(Action.CLOSE, 0, "", "")), TIMEOUT_MICROS);
        return ticket;
    }

    @Test
    void aCloseDeletesTheEphemeralsAtOnce() {
        String ticket = leaveWithTicket(ErrorCode.OK);
        assertThat(round(2, Checker.LOCK_TURN, written(), names(ticket)))
                .isEqualTo("ephemeral-ends");
    }

    private void writeFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowMicros += 1_000_000;
            fine(2, SET_GET, written(), failure(ErrorCode.CONNECTIONLOSS));
        }
    }

    @Test
    void anExpiryIsDueOnlyAfterOneLeaderHasWorkedForLong() {
        String ticket = leaveWithTicket(ErrorCode.CONNECTIONLOSS);
        writeFor(60);
        epoch++;
        writeFor(60);
        checker.onDisconnected();
        writeFor(60);
        nowMicros += 3_600_000_000L;
        writeFor(1);
        fine(2, Checker.LOCK_TURN, written(), names(ticket));
        writeFor(60);
        assertThat(
                        round(
                                2,
                                Checker.LOCK_TURN,
                                failure(ErrorCode.THROTTLEDOP),
                                written(),
                                names(ticket)))
                .isEqualTo("ephemeral-ends");
    }
}
