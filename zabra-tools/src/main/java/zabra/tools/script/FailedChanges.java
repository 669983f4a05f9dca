package zabra.tools.script;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Printable;
import zabra.tools.script.WatchLine.Change;

/**
 * The changes for which the user's command has failed, and must run again. It keeps the last change
 * of each znode. The changes take turns, and each failed repetition doubles the pause. Not
 * thread-safe.
 */
public final class FailedChanges {
    /** The subtree bounds the number of the other changes. */
    static final int DELETES_MAX = 1_000;

    private static final long PAUSE_NANOS_MIN = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private final SequencedMap<String, Change> waiting = new LinkedHashMap<>();
    private final Consumer<String> warnings;
    private int deletes;
    private long pauseNanos;
    private long dueNanos;

    public FailedChanges(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Takes the exit code of each run of the command. */
    public void onExit(Change change, int code, long nowNanos) {
        Change earlier = waiting.remove(change.path());
        if (earlier != null && earlier.znode() == null) {
            deletes--;
        }
        if (code == 0) {
            return;
        }
        String failure =
                "the command has exited with " + code + " for " + Printable.line(change.path());
        if (change.znode() == null && deletes == DELETES_MAX) {
            warnings.accept(
                    failure + ", and will not run again: " + deletes + " failed deletes wait");
            return;
        }
        warnings.accept(failure + ", and will run again");
        boolean isRepeated = change.equals(earlier);
        if (isRepeated || waiting.isEmpty()) {
            pauseNanos = isRepeated ? Math.min(2 * pauseNanos, PAUSE_NANOS_MAX) : PAUSE_NANOS_MIN;
            dueNanos = nowNanos + pauseNanos;
        }
        waiting.put(change.path(), change);
        if (change.znode() == null) {
            deletes++;
        }
    }

    /** The change for which the command must run now; null if there is none. */
    public @Nullable Change due(long nowNanos) {
        return waiting.isEmpty() || nowNanos - dueNanos < 0
                ? null
                : waiting.firstEntry().getValue();
    }
}
