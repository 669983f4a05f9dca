package zabra.tools.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.client.Znode;
import zabra.protocol.Stat;
import zabra.tools.script.WatchLine.Change;
import zabra.tools.script.WatchLine.Event;

final class FailedChangesTest {
    private static final long SECOND = 1_000_000_000;

    private final List<String> warnings = new ArrayList<>();
    private final FailedChanges failed = new FailedChanges(warnings::add);

    private static Change changed(String path, int zxid) {
        Stat stat = new Stat(1, zxid, 0, 0, 0, 0, 0, 0, 0, 0, 1);
        return new Change(Event.CHANGED, path, new Znode(null, stat), 0);
    }

    private static Change deleted(String path) {
        return new Change(Event.DELETED, path, null, 0);
    }

    @Test
    void thePauseDoublesUpToAMinute() {
        failed.onExit(changed("/a", 1), 1, 0);
        List<Integer> runs = new ArrayList<>();
        for (int second = 0; second < 200; second++) {
            Change due = failed.due(second * SECOND);
            if (due != null) {
                runs.add(second);
                failed.onExit(due, 1, second * SECOND);
            }
        }
        assertThat(runs).containsExactly(1, 3, 7, 15, 31, 63, 123, 183);
    }

    @Test
    void anOldValueNeverRunsAfterANewOne() {
        failed.onExit(changed("/a", 1), 1, 0);
        failed.onExit(changed("/a", 2), 1, 0);
        assertThat(failed.due(SECOND)).isEqualTo(changed("/a", 2));
        failed.onExit(deleted("/a"), 0, 0);
        assertThat(failed.due(100 * SECOND)).isNull();
    }

    @Test
    void aChangeThatAlwaysFailsLetsTheOthersRun() {
        List.of("/bad", "/b", "/c").forEach(path -> failed.onExit(changed(path, 1), 1, 0));
        failed.onExit(failed.due(SECOND), 1, SECOND);
        for (String path : List.of("/b", "/c", "/bad")) {
            assertThat(failed.due(3 * SECOND)).isEqualTo(changed(path, 1));
            failed.onExit(changed(path, 1), 0, 3 * SECOND);
        }
    }

    @Test
    void theFailedDeletesAreLimited() {
        for (int i = 0; i <= FailedChanges.DELETES_MAX; i++) {
            failed.onExit(deleted("/" + i), 1, 0);
        }
        assertThat(warnings).filteredOn(text -> text.contains("will not run again")).hasSize(1);
        failed.onExit(failed.due(SECOND), 0, SECOND);
        failed.onExit(deleted("/new"), 1, SECOND);
        assertThat(warnings.getLast()).endsWith("for /new, and will run again");
    }
}
