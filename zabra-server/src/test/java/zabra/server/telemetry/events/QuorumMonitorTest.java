package zabra.server.telemetry.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import zabra.admin.reports.ServerFacts.Abstains;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Census;
import zabra.consensus.zab.Census.Writes;
import zabra.consensus.zab.LostLearner;
import zabra.consensus.zab.Role;
import zabra.peer.ensemble.Contact;
import zabra.peer.ensemble.MemberView;

/** Server 1 of three voters and an observer. */
class QuorumMonitorTest {
    private static final Membership MEMBERS =
            Membership.parse(
                    """
                    server.1=10.0.0.1:2888:3888:participant
                    server.2=10.0.0.2:2888:3888:participant
                    server.3=10.0.0.3:2888:3888:participant
                    server.4=10.0.0.4:2888:3888:observer
                    version=0\
                    """);
    private static final Contact REFUSING =
            new Contact(2, "10.0.0.2:3888", false, "connection refused");
    private static final Contact SILENT = new Contact(3, "10.0.0.3:3888", false, "");
    private static final Contact OBSERVER = new Contact(4, "10.0.0.4:3888", false, "no answer");

    private final ManualClock clock = new ManualClock();
    private List<Contact> contacts = List.of(REFUSING, SILENT, OBSERVER);
    private final QuorumMonitor watch =
            new QuorumMonitor(clock, 2000, 1, () -> MEMBERS, () -> List.copyOf(contacts));

    private void becomes(Role role, boolean serving) {
        watch.changed(new MemberView(role, serving, 3, 7), "leader 3 is gone");
    }

    /** When there were warnings within an hour, in seconds. */
    private List<Long> warnings() {
        List<Long> seconds = new ArrayList<>();
        long start = clock.millis;
        assertThat(watch.tick(Census.NONE)).isEmpty();
        while (clock.millis - start < 3_600_000) {
            clock.millis += 1000;
            watch.tick(Census.NONE).ifPresent(_ -> seconds.add((clock.millis - start) / 1000));
        }
        return seconds;
    }

    @Test
    void warnsEverMoreRarelyWhileThereIsNoQuorum() {
        assertThat(warnings())
                .containsExactly(10L, 30L, 70L, 150L, 310L, 630L, 1230L, 1830L, 2430L, 3030L);
        becomes(Role.FOLLOWING, true);
        assertThat(warnings()).isEmpty();
        becomes(Role.LOOKING, false);
        assertThat(warnings()).startsWith(10L, 30L);
    }

    @Test
    void namesTheVotersThatDoNotAnswerWithAddressAndReason() {
        assertThat(watch.tick(Census.NONE)).isEmpty();
        clock.millis += 30_000;
        assertThat(watch.tick(Census.NONE))
                .hasValue(
                        "No quorum for 30 s: 1 of 3 voters answer."
                                + " Server 2 (10.0.0.2:3888): connection refused."
                                + " Server 3 (10.0.0.3:3888): no answer yet.");
    }

    @Test
    void saysWhatWentWrongWhereEnoughVotersAnswer() {
        contacts = List.of(REFUSING, new Contact(3, "10.0.0.3:3888", true, ""), OBSERVER);
        becomes(Role.LOOKING, false);
        clock.millis += 600_000;
        assertThat(watch.whyIdle())
                .isEqualTo(
                        "not serving for 10 minutes: 2 of 3 voters answer. This server has no"
                                + " leader. The last attempt ended: leader 3 is gone."
                                + " Server 2 (10.0.0.2:3888): connection refused.");
        becomes(Role.FOLLOWING, false);
        assertThat(watch.whyIdle()).contains("This server gets its state from leader 3.");
    }

    private static Census census(Writes writes, Long... followers) {
        return new Census(List.of(), new TreeSet<>(List.of(followers)), 0, 1, 0, writes);
    }

    private String lost(long sid, boolean voter, Writes writes, Long... followers) {
        return watch.lost(
                new LostLearner(sid, voter, "connection closed", false, census(writes, followers)),
                "10.0.0.9:41234");
    }

    @Test
    void aLeaderRemindsOfFollowersThatDoNotComeBack() {
        becomes(Role.LEADING, true);
        clock.millis += 3_600_000;
        assertThat(watch.tick(census(Writes.SAFE, 2L, 3L))).isEmpty();
        clock.millis += 59_000;
        assertThat(watch.tick(census(Writes.AT_RISK, 3L))).isEmpty();
        clock.millis += 1_000;
        assertThat(watch.tick(census(Writes.AT_RISK, 3L)))
                .hasValue(
                        "Only 1 of 2 followers for 60 s: one more failure stops all writes."
                                + " Server 2 (10.0.0.2:3888): connection refused.");
        clock.millis += 60_000;
        assertThat(watch.tick(census(Writes.AT_RISK, 3L))).isEmpty();
        clock.millis += 60_000;
        assertThat(watch.tick(census(Writes.AT_RISK, 3L))).isPresent();
        assertThat(watch.tick(census(Writes.SAFE, 2L, 3L))).isEmpty();
        clock.millis += 59_000;
        assertThat(watch.tick(census(Writes.AT_RISK, 3L))).isEmpty();
    }

    @Test
    void saysHowFarALeaderIsFromLosingItsQuorum() {
        assertThat(lost(2, true, Writes.AT_RISK, 3L))
                .isEqualTo(
                        "Follower 2 (10.0.0.2:3888) is gone: connection closed. 1 of 2 followers"
                                + " left: one more failure stops all writes");
        assertThat(lost(2, true, Writes.STOPPED))
                .endsWith("0 of 2 followers left: no quorum, all writes stop");
        assertThat(lost(2, true, Writes.SAFE, 3L)).endsWith("writes survive one more failure");
        assertThat(lost(2, true, Writes.NOT_BEGUN)).endsWith("is gone: connection closed");
    }

    @Test
    void tellsObserversAndStrangersApart() {
        assertThat(lost(4, false, Writes.SAFE, 2L, 3L))
                .isEqualTo(
                        "Observer 4 (10.0.0.4:3888) is gone: connection closed. Writes do not need"
                                + " it");
        assertThat(lost(8, false, Writes.SAFE, 2L, 3L)).startsWith("Observer 8 (10.0.0.9:41234)");
        assertThat(lost(-1, false, Writes.SAFE, 2L, 3L))
                .isEqualTo("Server at 10.0.0.9:41234 was not let in: connection closed");
    }

    @Test
    void namesTheVotersWithoutData() {
        contacts = List.of(REFUSING, new Contact(3, "10.0.0.3:3888", true, ""));
        watch.voted(3, false);
        assertThat(watch.whyIdle())
                .endsWith(
                        "Server 3 (10.0.0.3:3888): it does not vote: it has no data or no log, or"
                                + " waits after a restore.");
        watch.voted(3, true);
        assertThat(watch.whyIdle()).doesNotContain("Server 3");
    }

    @Test
    void namesTheAwaitedVotersOnlyWhileItLooksForALeader() {
        assertThat(watch.abstains()).isEmpty();
        watch.abstains(Optional.of(Abstention.EMPTY));
        contacts = List.of(new Contact(2, "10.0.0.2:3888", true, ""), SILENT);
        assertThat(watch.whyIdle()).contains("It waits for an election with server 2.");
        watch.waitsFor(new TreeSet<>(List.of(3L)));
        assertThat(watch.abstains()).contains(new Abstains("it has no data", List.of(3L), true));
        assertThat(watch.whyIdle()).contains("It waits for server 3");
        becomes(Role.FOLLOWING, false);
        assertThat(watch.abstains().orElseThrow().waitsFor()).isEmpty();
        watch.abstains(Optional.of(Abstention.DAMAGED));
        assertThat(watch.abstains().orElseThrow().canGiveUp()).isFalse();
    }

    @Test
    void blamesTheNetworkOnlyIfAllVotersAreConnected() {
        Contact third = new Contact(3, "10.0.0.3:3888", true, "");
        contacts = List.of(REFUSING, third, OBSERVER);
        assertThat(watch.whyUnconfirmed())
                .isEqualTo(
                        "no quorum confirms its leader. Server 2 (10.0.0.2:3888): connection"
                                + " refused.");
        contacts = List.of(new Contact(2, "10.0.0.2:3888", true, ""), third, OBSERVER);
        assertThat(watch.whyUnconfirmed()).contains("the network");
    }

    @Test
    void showsTheNotesOfTheStartOnlyWhileTooFewVotersAnswer() {
        watch.addStartNote("A cause.");
        assertThat(watch.whyIdle()).endsWith("no answer yet. A cause.");
        contacts = List.of(REFUSING, new Contact(3, "10.0.0.3:3888", true, ""));
        assertThat(watch.whyIdle()).doesNotContain("A cause.");
    }
}
