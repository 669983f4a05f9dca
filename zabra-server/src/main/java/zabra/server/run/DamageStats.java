package zabra.server.run;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/** What a server knows about damage to its files. Thread-safe. */
public final class DamageStats {
    private final LongAdder passes = new LongAdder();
    private volatile List<String> damaged = List.of();
    private volatile int setAsideFiles;
    private volatile boolean unrepaired;

    /** Records a complete pass over all files, and the names of the damaged ones. */
    public void passed(Set<String> names) {
        setDamaged(names);
        passes.increment();
    }

    public void setDamaged(Set<String> names) {
        damaged = names.stream().sorted().toList();
    }

    public List<String> damagedNames() {
        return damaged;
    }

    public long passes() {
        return passes.sum();
    }

    public int damagedFiles() {
        return damaged.size();
    }

    public void countSetAside(int files) {
        setAsideFiles = files;
    }

    public int setAsideFiles() {
        return setAsideFiles;
    }

    public void setUnrepaired(boolean waits) {
        unrepaired = waits;
    }

    /** Whether the server still needs a leader's state or a new snapshot. */
    public boolean isUnrepaired() {
        return unrepaired;
    }
}
