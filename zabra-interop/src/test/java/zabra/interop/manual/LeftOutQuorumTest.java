package zabra.interop.manual;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks one row of "A server was left out" in recovery.md. */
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
}
