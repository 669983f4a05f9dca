package zabra.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;
import zabra.recovery.Request.EpochChoice;
import zabra.storage.EpochFiles.Epochs;
import zabra.storage.ExclusionFile;
import zabra.storage.LastWrite;
import zabra.storage.RestoreMark;
import zabra.storage.RestoreMark.Mode;
import zabra.storage.SimulatedDisk;

final class RulesTest {
    private static final SourceFacts SOURCE = new SourceFacts(Zxid.of(3, 5), 77, 3);
    private static final long RESTORED = Rules.newZxid(2000, SOURCE.zxid(), SOURCE.digest());
    private static final Request RESTORE = new Request.NewEpoch(SOURCE, new EpochChoice.Derived());
    private static final Request EXACT = new Request.Exact(SOURCE.zxid());
    private static final StoredData OLD = member(4, 4, Zxid.of(4, 9), Optional.empty());

    private static StoredData member(
            long accepted, long current, long last, Optional<RestoreMark> mark) {
        return new StoredData(
                OptionalLong.of(last),
                true,
                Optional.of(new Epochs(accepted, current)),
                Optional.of(new LastWrite(last, 0)),
                mark,
                Optional.empty());
    }

    private static Decision decide(StoredData data, Request request) {
        return Rules.decide(new Facts(data, true, "saved-2"), request);
    }

    /** The files that a plan leaves, before the server starts. */
    private static StoredData after(Plan plan) {
        LastWrite last = new LastWrite(plan.mark().orElseThrow().zxid(), 0);
        return new StoredData(
                OptionalLong.of(last.zxid()),
                false,
                plan.epochs(),
                Optional.of(last),
                plan.mark(),
                plan.exclusion());
    }

    private static Decision back(StoredData data) {
        return decide(data, new Request.Back(OptionalLong.of(RESTORED), Optional.of(OLD), false));
    }

    private static StoredData served(long epoch) {
        return member(
                epoch,
                epoch,
                Zxid.of(epoch, 1),
                Optional.of(new RestoreMark(RESTORED, "saved-1", Mode.NEW_EPOCH)));
    }

    @Test
    void aRestoredServerExcludesOnlyServersWithWritesThatItHasNotCounted() {
        Exclusion exclusion = ((Plan) decide(OLD, RESTORE)).exclusion().orElseThrow();

        assertThat(exclusion.excludes(new HistoryEnd(4, Zxid.of(4, 10)))).isTrue();
        assertThat(exclusion.excludes(new HistoryEnd(5, Zxid.of(4, 9)))).isTrue();
        assertThat(exclusion.excludes(new HistoryEnd(4, Zxid.of(4, 9)))).isFalse();
        assertThat(exclusion.excludes(new HistoryEnd(0, 0))).isFalse();
        assertThat(exclusion.excludes(new HistoryEnd(2000, RESTORED))).isFalse();
    }

    @Test
    void aRepeatedRestoreHasTheSamePlan() {
        for (Request request : new Request[] {RESTORE, EXACT}) {
            Plan first = (Plan) decide(OLD, request);
            assertThat(Rules.decide(new Facts(after(first), true, "saved-3"), request))
                    .isEqualTo(first);
        }
    }

    @Test
    void anExactRestoreKeepsThePromises() {
        StoredData promised = member(7000, 4, Zxid.of(4, 9), Optional.empty());
        assertThat(((Plan) decide(promised, EXACT)).epochs()).contains(new Epochs(7000, 3));
    }

    @Test
    void anExactRestoreExcludesAForgottenServerButNotTheNextLeader() {
        for (StoredData before : new StoredData[] {OLD, StoredData.NONE}) {
            Plan plan = (Plan) decide(before, EXACT);
            Exclusion exclusion = plan.exclusion().orElseThrow();

            assertThat(plan.epochs()).contains(new Epochs(2000, 3));
            assertThat(exclusion.excludes(new HistoryEnd(3, SOURCE.zxid() + 1))).isTrue();
            assertThat(exclusion.excludes(OLD.end())).isTrue();
            assertThat(exclusion.excludes(new HistoryEnd(9, Zxid.of(9, 1)))).isTrue();
            assertThat(exclusion.excludes(new HistoryEnd(3, SOURCE.zxid()))).isFalse();
            assertThat(exclusion.excludes(new HistoryEnd(0, 0))).isFalse();
            assertThat(exclusion.excludes(new HistoryEnd(2001, SOURCE.zxid()))).isFalse();
        }
    }

    @Test
    void anExactRestoreDoesNotExcludeTheLeaderOfServersThatWereEmpty() {
        Exclusion exclusion = ((Plan) decide(served(3_000_000), EXACT)).exclusion().orElseThrow();

        assertThat(exclusion.excludes(new HistoryEnd(2_999_999, 0))).isTrue();
        assertThat(exclusion.excludes(new HistoryEnd(2001, SOURCE.zxid()))).isFalse();
    }

    @Test
    void aServerThatHasCopiedAnExactRestoreCanGiveItUp() {
        StoredData copied = member(2001, 2001, Zxid.of(2001, 1), Optional.empty());
        Request back = new Request.Back(OptionalLong.of(SOURCE.zxid()), Optional.empty(), true);

        assertThat(((Plan) decide(copied, back)).content()).isEqualTo(new Plan.Content.Empty());
    }

    @Test
    void goingBackGivesTheOldCurrentEpochWhetherOrNotTheServerHasServed() {
        assertThat(((Plan) back(served(2003))).epochs()).contains(new Epochs(3000, 4));
        assertThat(((Plan) back(after((Plan) decide(OLD, RESTORE)))).epochs())
                .contains(new Epochs(4, 4));
    }

    @Test
    void aServerThatHasGoneBackExcludesOnlyTheRestoredTree() {
        Exclusion exclusion = ((Plan) back(served(2003))).exclusion().orElseThrow();

        assertThat(exclusion.excludes(new HistoryEnd(2000, RESTORED))).isTrue();
        assertThat(exclusion.excludes(new HistoryEnd(2007, Zxid.of(2007, 1)))).isTrue();
        assertThat(exclusion.excludes(new HistoryEnd(9, Zxid.of(9, 1)))).isFalse();
        assertThat(exclusion.excludes(new HistoryEnd(3001, Zxid.of(4, 9)))).isFalse();
    }

    /** The others have the old data of epoch 5, which this server has missed. */
    @Test
    void aServerThatHasMissedAnElectionExcludesNobodyAfterAnUnusedExactRestore() {
        long archive = Zxid.of(5, 3);
        StoredData restored = after((Plan) decide(OLD, new Request.Exact(archive)));

        Plan plan =
                (Plan)
                        decide(
                                restored,
                                new Request.Back(
                                        OptionalLong.of(archive), Optional.of(OLD), false));

        assertThat(plan.epochs()).contains(new Epochs(4, 4));
        assertThat(plan.exclusion().orElseThrow().excludes(new HistoryEnd(5, archive))).isFalse();
    }

    /** It has joined epoch 5 of the others, which ran during the restore. */
    @Test
    void aMemberThatHasWrittenInTheEpochOfAnExactRestoreIsNotTakenForASingleServer() {
        long archive = Zxid.of(5, 3);
        StoredData joined =
                member(
                        5,
                        5,
                        archive + 1,
                        Optional.of(new RestoreMark(archive, "saved-1", Mode.EXACT)));

        Plan plan =
                (Plan)
                        decide(
                                joined,
                                new Request.Back(
                                        OptionalLong.of(archive), Optional.of(OLD), false));

        assertThat(plan.content()).isEqualTo(new Plan.Content.SavedFiles());
    }

    @Test
    void aRestoreByAPlanIsKnownWithoutItsStoredMode() {
        Plan known = (Plan) back(served(2003));
        RestoreMark old = new RestoreMark(RESTORED, "saved-1", Mode.UNKNOWN);

        Plan plan = (Plan) back(member(2003, 2003, Zxid.of(2003, 1), Optional.of(old)));

        assertThat(plan.epochs()).isEqualTo(known.epochs());
        assertThat(plan.exclusion()).isEqualTo(known.exclusion());
    }

    @Test
    void goingBackTwiceExcludesBothRestoredTreesAndNothingBetweenThem() throws IOException {
        Plan first = (Plan) back(served(2003));
        StoredData saved =
                new StoredData(
                        OLD.oldestSnapshot(),
                        true,
                        first.epochs(),
                        OLD.last(),
                        first.mark(),
                        first.exclusion());
        long second = Zxid.of(5000, 7);
        StoredData data =
                member(
                        5001,
                        5001,
                        Zxid.of(5001, 1),
                        Optional.of(new RestoreMark(second, "saved-1", Mode.NEW_EPOCH)));
        Plan plan =
                (Plan)
                        decide(
                                data,
                                new Request.Back(
                                        OptionalLong.of(second), Optional.of(saved), false));
        SimulatedDisk disk = new SimulatedDisk("data");
        new Install(disk, disk).finish(plan);

        Exclusion exclusion = ExclusionFile.read(disk).orElseThrow();

        assertThat(exclusion.excludes(new HistoryEnd(2003, 0))).isTrue();
        assertThat(exclusion.excludes(new HistoryEnd(3001, 0))).isFalse();
        assertThat(exclusion.excludes(new HistoryEnd(5001, 0))).isTrue();
        assertThat(exclusion.excludes(new HistoryEnd(6001, 0))).isFalse();
    }

    @Test
    void refusesWhatCannotBeDone() {
        assertThat(decide(served(2003), RESTORE))
                .isEqualTo(new Refusal.EpochTooLow(2000, 2003, 4000));
        assertThat(decide(OLD, new Request.NewEpoch(SOURCE, new EpochChoice.OfPlan(2000, "1"))))
                .isEqualTo(new Refusal.OtherTree());
        assertThat(decide(OLD, new Request.NewEpoch(SOURCE, new EpochChoice.Given(1L << 31))))
                .isInstanceOf(Refusal.EpochTooHigh.class);
        assertThat(decide(OLD, new Request.Rescue(new SourceFacts(0, 0, 1), 0)))
                .isEqualTo(new Refusal.EmptySource());
        assertThat(back(served(3000))).isEqualTo(new Refusal.RestoreTooOld(RESTORED, 3000));
        assertThat(back(OLD)).isEqualTo(new Refusal.NotRestored());
    }

    @Test
    void theCommandOfAPlanIsOutOfDateAfterGoingBackFromItsServedTree() {
        StoredData wentBack =
                member(
                        3000,
                        4,
                        Zxid.of(4, 9),
                        Optional.of(new RestoreMark(RESTORED, RestoreMark.UNDONE, Mode.NEW_EPOCH)));
        EpochChoice planned = new EpochChoice.OfPlan(2000, Rules.treeHash(RESTORED));

        assertThat(decide(wentBack, new Request.NewEpoch(SOURCE, planned)))
                .isEqualTo(new Refusal.PlanOutOfDate(3000));
    }

    @Test
    void aSingleServerWithEpochFilesGoesBackToAHigherEpoch() {
        StoredData servedAlone =
                member(
                        2000,
                        2000,
                        RESTORED + 1,
                        Optional.of(new RestoreMark(RESTORED, "saved-1", Mode.NEW_EPOCH)));

        assertThat(((Plan) back(servedAlone)).content())
                .isEqualTo(new Plan.Content.SavedTree(4000));
    }

    @Test
    void aServerThatGoesBackLateDoesNotExcludeTheLeaderThatItHasPromised() {
        StoredData refusedThatLeader =
                member(
                        3001,
                        2003,
                        Zxid.of(2003, 1),
                        Optional.of(new RestoreMark(RESTORED, "saved-1", Mode.NEW_EPOCH)));
        Plan plan = (Plan) back(refusedThatLeader);

        assertThat(plan.epochs()).contains(new Epochs(3001, 4));
        assertThat(plan.exclusion().orElseThrow().excludes(new HistoryEnd(3001, 0))).isFalse();
    }
}
