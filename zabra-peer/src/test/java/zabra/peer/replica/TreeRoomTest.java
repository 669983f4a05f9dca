package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.quorum.TreeRoomEntry;

final class TreeRoomTest {
    private final TreeRoom room = new TreeRoom(1_000);

    @Test
    void theLeastRoomHoldsForFiveToTenTicks() {
        assertThat(room.add(70, 4_999)).isEqualTo(70);
        assertThat(room.add(100, 4_999)).isEqualTo(70);
        assertThat(room.add(100, 9_999)).isEqualTo(70);
        assertThat(room.add(100, 10_000)).isEqualTo(100);
    }

    @Test
    void aValueDoesNotOutlastAQuietTime() {
        room.add(70, -1);
        assertThat(room.add(100, 60_000)).isEqualTo(100);
    }

    @Test
    void theLeaderFindsTheNewestRoomAmongTheSessions() {
        SessionTouch session = new SessionTouch(7, 4_000);
        assertThat(TreeRoomEntry.find(List.of(session))).isEmpty();
        assertThat(
                        TreeRoomEntry.find(
                                List.of(TreeRoomEntry.of(-1), TreeRoomEntry.of(1L << 40), session)))
                .hasValue(1L << 40);
    }
}
