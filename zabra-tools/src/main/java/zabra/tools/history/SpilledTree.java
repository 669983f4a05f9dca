package zabra.tools.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.tools.text.TreeOrder;
import zabra.tree.ZnodeDigest;

/** A past tree that is too large for the heap. A temporary file has its znodes. One thread. */
final class SpilledTree implements SortedTree {
    /** A fuzzy snapshot can lack an ACL. The log after it then sets it. */
    private static final List<Acl> NO_ACCESS = List.of(new Acl(0, Id.ANYONE));

    private final UpdateSorter updates;
    private final List<List<Acl>> acls;

    SpilledTree(UpdateSorter updates, List<List<Acl>> acls) {
        this.updates = updates;
        this.acls = acls;
    }

    @Override
    public Cursor read(String root) throws IOException {
        SortedRuns.Run<ZnodeUpdate> all = updates.sorted();
        return new Cursor() {
            private String previous;

            @Override
            public Entry next() throws IOException {
                for (ZnodeUpdate each = all.next(); each != null; each = all.next()) {
                    String path = each.path;
                    boolean wanted = Paths.isIn(path, root) || Paths.isIn(root, path);
                    if (!wanted && TreeOrder.compare(path, root) > 0) {
                        break;
                    }
                    // Only an inexact tree has znodes without a parent.
                    if (wanted
                            && each.exists()
                            && (previous == null || Paths.isIn(previous, Paths.parent(path)))) {
                        previous = path;
                        int key = (int) each.row.aclKey;
                        return new Entry(
                                path,
                                ZnodeUpdate.dataOf(each.row),
                                key < 0 ? NO_ACCESS : acls.get(key),
                                each.row);
                    }
                }
                return null;
            }
        };
    }

    long digest() throws IOException {
        ZnodeDigest digests = new ZnodeDigest();
        ZnodeRecord row = new ZnodeRecord();
        long sum = 0;
        Cursor all = read(Paths.ROOT);
        for (Entry entry = all.next(); entry != null; entry = all.next()) {
            row.pathBytes = entry.path().getBytes(StandardCharsets.UTF_8);
            row.pathLength = row.pathBytes.length;
            row.setData(entry.data());
            row.setStat(entry.stat());
            sum += digests.of(row);
        }
        return sum;
    }

    @Override
    public void close() throws IOException {
        updates.close();
    }
}
