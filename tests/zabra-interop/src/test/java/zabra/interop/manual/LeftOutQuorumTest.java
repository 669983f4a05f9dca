package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Starts servers in an unlucky order after a restore, and after going back. */
final class LeftOutQuorumTest extends ServersToRestore {
    @Test
    void theOnlyRestoredServerStaysOutOfAnOldQuorumUntilItGoesBack() throws Exception {
        String back = printed("--back", restore(first, 1));
        start(2, 3);
        create(2, "/new");
        start(1);
        assertStaysOut(1, ALONE);

        stop(1);
        onEach(back, 1);
        start(1);

        assertServe(List.of("a", "b", "c", "new"), 1, 2, 3);
    }

    @Test
    void theOnlyRestoredServerElectsNoLeaderWithAServerThatHasLaterWrites() throws Exception {
        restore(first, 1);
        start(2, 3);
        create(2, "/new");
        stopAll();

        start(1, 2);
        assertStaysOut(1, "Server 2 was not restored like this server");
        start(3);

        assertServe(List.of("a", "b", "c", "new"), 2, 3);
    }

    @Test
    void goingBackKeepsTheLastWritesInAnyOrderOfStarts() throws Exception {
        start(2, 3);
        create(2, "/last");
        stopAll();
        String back = printed("--back", restore(first, 1, 2, 3));
        start(1, 2);
        create(1, "/new");
        stopAll();
        onEach(back, 1, 2, 3);

        // Server 1 has the shortest log, and server 3 has never served the restored tree.
        start(1, 3);

        assertServe(List.of("a", "b", "c", "last"), 1, 3);
    }

    @Test
    void aServerThatHadMissedAnElectionServesAfterGoingBackFromAnExactRestore() throws Exception {
        start(2, 3);
        create(2, "/last");
        stopAll();
        shell.type(place(2), "zabra backup zoo.cfg > ../backup.zip");
        String restored = onEach("zabra restore --replace zoo.cfg < ../backup.zip", 1, 2, 3);
        onEach(printed("--back", restored), 1, 2, 3);

        start(1, 2);

        assertServe(List.of("a", "b", "c", "last"), 1, 2);
        assertThat(log).isEmpty();
    }

    @Test
    void serversCanGoBackOneAtATime() throws Exception {
        String back = printed("--back", restore(first, 1, 2, 3));
        start(1, 2, 3);
        create(1, "/new");
        assertServe(List.of("a", "new"), 1, 2, 3);

        stop(1);
        onEach(back, 1);
        start(1);
        assertStaysOut(1, "still has the restored tree");
        for (int sid = 2; sid <= 3; sid++) {
            stop(sid);
            onEach(back, sid);
            start(sid);
        }

        assertServe(List.of("a", "b", "c"), 1, 2, 3);
    }
}
