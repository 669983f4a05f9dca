package zabra.server.telemetry.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.admin.reports.TimelineEntry;
import zabra.consensus.zab.Role;
import zabra.peer.ensemble.MemberView;

final class TimelineTest {
    @Test
    void aHandoverDoesNotRepeatTheReasonOfTheLastElection() {
        Timeline timeline = new Timeline(new ManualClock());
        String old = "copied the state of leader 1";
        timeline.changed(new MemberView(Role.FOLLOWING, true, 1, 1), old);
        timeline.changed(new MemberView(Role.FOLLOWING, false, 2, 1), old);
        timeline.changed(new MemberView(Role.FOLLOWING, true, 2, 2), old);
        timeline.changed(MemberView.LOOKING, "the leader is silent");
        assertThat(timeline.entries().reversed())
                .extracting(TimelineEntry::text)
                .containsExactly(
                        "Server 1 leads epoch 1",
                        "The leader changes",
                        "Server 2 leads epoch 2",
                        "An election begins: the leader is silent");
    }
}
