package zabra.tools.subtree;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import zabra.admin.export.Node;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;

/**
 * Refuses an ensemble whose tree cannot have come from a past one. Ensembles have no id, so it
 * compares when the top-level znodes were created. It passes if it may not read them.
 */
public final class SameEnsemble {
    private static final int CHILDREN_MAX = 1000;

    /** The clocks of two leaders may differ. */
    private static final long CLOCK_MILLIS = 3_600_000;

    private record Birth(long zxid, long timeMillis) {}

    private SameEnsemble() {}

    public static void check(ZabraClient client, PastTree<SortedTree> past)
            throws IOException, InterruptedException {
        client.sync(Paths.ROOT).await();
        Optional<Stat> root = stat(client, Paths.ROOT);
        if (root.isEmpty() || root.get().numChildren() > CHILDREN_MAX) {
            return;
        }
        List<String> names;
        try {
            names = client.children(Paths.ROOT).await().names();
        } catch (ClientException e) {
            passIfForbidden(e);
            return;
        }
        long zxid = past.point().zxid();
        long earlier = past.point().timeMillis().orElse(0) - CLOCK_MILLIS;
        Map<String, Birth> known = topLevel(past.tree());
        for (String name : names) {
            String path = Paths.child(Paths.ROOT, name);
            Birth birth = known.remove(path);
            Stat live = Node.isSystem(path) ? null : stat(client, path).orElse(null);
            if (live != null
                    && (live.czxid() <= zxid || live.ctime() < earlier)
                    && !new Birth(live.czxid(), live.ctime()).equals(birth)) {
                throw refusal("the files do not know its " + path);
            }
        }
        // A later delete would have raised the pzxid.
        if (!known.isEmpty() && stat(client, Paths.ROOT).orElse(root.get()).pzxid() <= zxid) {
            throw refusal(
                    "it has not deleted " + known.keySet().iterator().next() + ", but lacks it");
        }
    }

    private static Map<String, Birth> topLevel(SortedTree tree) throws IOException {
        Map<String, Birth> found = new HashMap<>();
        SortedTree.Cursor znodes = tree.read(Paths.ROOT);
        for (SortedTree.Entry znode = znodes.next(); znode != null; znode = znodes.next()) {
            String path = znode.path();
            if (path.length() > 1) {
                znodes.skipDescendants();
            }
            if (path.length() > 1 && path.lastIndexOf('/') == 0 && !Node.isSystem(path)) {
                found.put(path, new Birth(znode.stat().czxid, znode.stat().ctime));
            }
        }
        return found;
    }

    private static Optional<Stat> stat(ZabraClient client, String path)
            throws InterruptedException {
        try {
            return client.exists(path).await();
        } catch (ClientException e) {
            passIfForbidden(e);
            return Optional.empty();
        }
    }

    private static void passIfForbidden(ClientException e) {
        if (e.code() != ErrorCode.NOAUTH) {
            throw e;
        }
    }

    private static IOException refusal(String why) {
        return new IOException(
                "the server belongs to another ensemble than the files, or was restored since: "
                        + why
                        + ". Nothing was changed. Check --server and --from. To copy the subtree of"
                        + " a moment there anyway, use --at");
    }
}
