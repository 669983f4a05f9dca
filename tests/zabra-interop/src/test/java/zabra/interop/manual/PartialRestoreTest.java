package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.interop.server.Await;

/** Checks the other rows of "A server was left out" in recovery.md. */
@Tag("soak")
final class PartialRestoreTest extends ServersToRestore {
    /** The servers then know that the transactions after the moment were committed. */
    private void beginAnotherEpoch() throws Exception {
        startAndAwaitAll();
        create(1, "/d");
        assertServe(List.of("a", "b", "c", "d"), 1, 2, 3);
        stopAll();
    }

    @Test
    void aServerThatWasLeftOutCopiesTheRestoredTreeAndSaysSo() throws Exception {
        restore(first, 1, 2);
        start(1, 2, 3);
        assertServe(List.of("a"), 1, 2, 3);

        Await.until("it says so", TIMEOUT, () -> logged(JOINED) == 1);
        Await.until("it has saved a copy", TIMEOUT, () -> logged("replaced-1-") == 1);
        shell.type(home, "ls 3/data/replaced-1-*.zip");
    }

    @Test
    void anObserverThatWasLeftOutDoesTheSame() throws Exception {
        String observer = line(3).replace(";", ":observer;");
        for (int sid = 1; sid <= 3; sid++) {
            configure(sid, line(1) + line(2) + observer);
        }
        restore(first, 1, 2);
        shell.type(place(3), "rm data/version-2/zoo.cfg.dynamic.*");
        start(1, 2, 3);

        assertServe(List.of("a"), 1, 2, 3);
        Await.until("it says so", TIMEOUT, () -> logged(JOINED) == 1);
        assertThat(shell.type(home, "zabra ask srvr -s " + address(3))).contains("Mode: observer");
    }

    @Test
    void aServerThatStaysOutIsRestoredLaterByTheSameCommand() throws Exception {
        beginAnotherEpoch();
        String command = plan(first, 1);
        onEach(command, 1, 2);
        start(1, 2);
        create(1, "/new");
        start(3);
        assertStaysOut(3, STAYS_OUT);

        stop(3);
        assertThat(onEach(command, 3)).contains("server 1 still runs");
        start(3);

        assertServe(List.of("a", "new"), 1, 2, 3);
    }

    @Test
    void ofTwoPlansThatOfTheQuorumServes() throws Exception {
        restore(first, 1, 2);
        restore(second, 3);
        start(3, 1);
        start(2);

        assertServe(List.of("a"), 1, 2);
        assertStaysOut(3, ALONE);
    }

    @Test
    void goingBackKeepsTheLastWriteAndLeavesOutAServerThatHasNotGoneBack() throws Exception {
        start(1, 3);
        create(1, "/last");
        stopAll();
        String back = printed("--back", restore(first, 1, 2, 3));
        start(1, 2, 3);
        create(1, "/new");
        assertServe(List.of("a", "new"), 1, 2, 3);
        stopAll();

        onEach(back, 1, 2);
        start(3);
        start(2, 1);

        assertServe(List.of("a", "b", "c", "last"), 1, 2);
        assertStaysOut(3, STAYS_OUT);
        stop(3);
        onEach(back, 3);
        start(3);
        assertServe(List.of("a", "b", "c", "last"), 3);
    }
}
