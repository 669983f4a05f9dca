package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.protocol.Acl;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.Stat;

/** The changes of one transaction, on top of the model's state before it. */
final class Effect {
    static final int CREATED = 1;
    static final int DELETED = 2;
    static final int DATA_CHANGED = 3;
    static final int CHILDREN_CHANGED = 4;

    /** What a watch reports, to clients that may read with this ACL. */
    record Event(long zxid, int type, String path, List<Acl> acl) {}

    final NavigableMap<String, Znode> changed = new TreeMap<>();
    final List<Event> events = new ArrayList<>();
    private final Model model;
    private final long zxid;
    private final long timeMillis;

    Effect(Model model, long zxid, long timeMillis) {
        this.model = model;
        this.zxid = zxid;
        this.timeMillis = timeMillis;
    }

    Znode find(String path) {
        Znode znode = changed.get(path);
        return znode == null ? model.at(path, zxid - 1) : znode;
    }

    /** The znode and all below it, children first. */
    List<String> subtree(String path) {
        TreeSet<String> paths = new TreeSet<>(model.descendants(path, zxid - 1));
        paths.add(path);
        paths.addAll(changed.keySet());
        return paths.descendingSet().stream()
                .filter(each -> Paths.isIn(each, path) && find(each).exists())
                .toList();
    }

    void create(String path, Slice data, List<Acl> acl, long owner, long ttlMillis) {
        if (find(path).exists()) {
            throw impossible(path + " exists already");
        }
        int length = Znode.length(data);
        Stat stat = new Stat(zxid, zxid, timeMillis, timeMillis, 0, 0, 0, owner, length, 0, zxid);
        changed.put(path, new Znode(data, acl, stat, ttlMillis));
        events.add(new Event(zxid, CREATED, path, acl));
        changeChildren(Paths.parent(path), 1);
    }

    void delete(String path) {
        Znode old = existing(path);
        if (old.stat().numChildren() > 0) {
            throw impossible(path + " has children");
        }
        changed.put(path, Znode.ABSENT);
        events.add(new Event(zxid, DELETED, path, old.acl()));
        changeChildren(Paths.parent(path), -1);
    }

    void setData(String path, Slice data) {
        Znode old = existing(path);
        changed.put(path, old.withData(data, zxid, timeMillis));
        events.add(new Event(zxid, DATA_CHANGED, path, old.acl()));
    }

    void setAcl(String path, List<Acl> acl) {
        changed.put(path, existing(path).withAcl(acl));
    }

    private void changeChildren(String parent, int change) {
        Znode old = existing(parent);
        changed.put(parent, old.withChild(change, zxid));
        events.add(new Event(zxid, CHILDREN_CHANGED, parent, old.acl()));
    }

    private Znode existing(String path) {
        Znode znode = find(path);
        if (!znode.exists()) {
            throw impossible(path + " does not exist");
        }
        return znode;
    }

    private Violation impossible(String why) {
        return new Violation(
                "a transaction fits the state before it", why + " at 0x" + Long.toHexString(zxid));
    }
}
