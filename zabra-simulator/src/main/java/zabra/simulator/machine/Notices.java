package zabra.simulator.machine;

import java.util.Set;
import java.util.TreeSet;

/** What one server process has last told its operator about the other servers. */
public final class Notices {
    private final Set<Long> foreign = new TreeSet<>();
    private Set<Long> awaited = Set.of();
    private boolean abstains;

    /** Whether the server did not vote in its last election. */
    public boolean abstains() {
        return abstains;
    }

    /** The voters for which the server waits while it does not serve. */
    public Set<Long> awaited() {
        return new TreeSet<>(awaited);
    }

    /** The members that have the data of another ensemble. */
    public Set<Long> foreign() {
        return new TreeSet<>(foreign);
    }

    void setAbstains(boolean value) {
        abstains = value;
    }

    void setAwaited(Set<Long> voters) {
        awaited = voters;
    }

    void setForeign(long sid, boolean isForeign) {
        if (isForeign) {
            foreign.add(sid);
        } else {
            foreign.remove(sid);
        }
    }
}
