package zabra.peer.tenant;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/** The limits in force. They follow the znode {@link LimitText#PATH}. Thread-safe. */
public final class TenantLimits {
    /**
     * The limits at one time.
     *
     * @param number rises with each change on this server
     * @param znodeVersion -1 if there is no znode
     * @param problems why lines are ignored
     */
    public record Version(
            long number, int znodeVersion, List<ActiveLimit> limits, List<String> problems) {}

    private static final byte[] PATH = LimitText.PATH.getBytes(StandardCharsets.UTF_8);

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Version current = new Version(0, -1, List.of(), List.of());
    private ZnodeView view = new ZnodeView();
    private long mzxid = -1;

    public Version current() {
        return current;
    }

    /** The listener runs on the replica thread, and must not take the tree lock. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** The tree has another state. Replica thread. */
    public void reload(DataTree tree, long nowMillis) {
        // The view would keep the old state in the heap.
        view = new ZnodeView();
        if (!tree.isUnloaded()) {
            mzxid = mzxid < 0 ? mzxid : 0;
            update(tree, nowMillis);
        }
    }

    /**
     * Reads the znode again if it has changed. Unchanged limits keep their counters. Replica
     * thread.
     */
    public void update(DataTree tree, long nowMillis) {
        boolean exists = tree.find(PATH, 0, PATH.length, view);
        long found = exists ? view.mzxid() : -1;
        if (found == mzxid) {
            return;
        }
        mzxid = found;
        String text =
                exists && view.dataLength() > 0
                        ? new String(
                                view.dataArray(),
                                view.dataOffset(),
                                view.dataLength(),
                                StandardCharsets.UTF_8)
                        : "";
        long number = current.number() + 1;
        List<String> problems = new ArrayList<>();
        List<ActiveLimit> limits = new ArrayList<>();
        for (LimitRule rule : LimitText.parse(text, problems::add)) {
            limits.add(
                    current.limits().stream()
                            .filter(old -> old.rule().equals(rule))
                            .findFirst()
                            .orElseGet(() -> new ActiveLimit(rule, number, nowMillis)));
        }
        current =
                new Version(
                        number,
                        exists ? view.version() : -1,
                        List.copyOf(limits),
                        List.copyOf(problems));
        listeners.forEach(Runnable::run);
    }
}
