package zabra.server.console;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.storage.Disk;
import zabra.storage.SnapshotReader;
import zabra.storage.StoredHistory.DataFile;

/** One znode of a snapshot. The search for it keeps nothing else of the snapshot in memory. */
record SnapshotZnode(
        @Nullable Slice data,
        List<Acl> acl,
        boolean ephemeral,
        long czxid,
        long mzxid,
        long pzxid,
        int aversion) {
    private static final long OPEN_ACL_KEY = -1;

    /**
     * Empty if the snapshot lacks the znode. Also empty if the snapshot may have later changes than
     * its name says, as ZooKeeper's may, because a later ACL proves no earlier right.
     */
    static Optional<SnapshotZnode> find(Disk disk, DataFile snapshot, String path, SearchPace pace)
            throws IOException {
        Search search = new Search(path, pace);
        SnapshotReader.Summary summary = SnapshotReader.read(disk, snapshot.name(), search);
        long end = Math.max(summary.digestZxid(), summary.hasLastZxid() ? summary.lastZxid() : 0);
        // A server finishes the first snapshot of an epoch before it serves.
        boolean exact = end == 0 ? Zxid.counter(snapshot.zxid()) == 0 : end <= snapshot.zxid();
        if (!search.found || !exact) {
            return Optional.empty();
        }
        // Reads the file again, because the ACLs stand before the znodes, and may be too many to
        // keep.
        if (search.aclKey != OPEN_ACL_KEY) {
            try {
                SnapshotReader.read(disk, snapshot.name(), search);
            } catch (Done e) {
                // The first pass has checked the rest of the file.
            }
        }
        List<Acl> acl = search.aclKey == OPEN_ACL_KEY ? Acl.OPEN : search.acl;
        return Optional.ofNullable(acl)
                .map(known ->
                        new SnapshotZnode(
                                search.data,
                                known,
                                search.ephemeral,
                                search.czxid,
                                search.mzxid,
                                search.pzxid,
                                search.aversion));
    }

    /** Ends the second pass. */
    private static final class Done extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Finds the znode in a first pass, and its ACL in a second. */
    private static final class Search implements StateVisitor {
        private final byte[] path;
        private final SearchPace pace;
        private boolean found;
        private long aclKey;
        private long czxid;
        private long mzxid;
        private long pzxid;
        private int aversion;
        private boolean ephemeral;
        private @Nullable Slice data;
        private @Nullable List<Acl> acl;

        Search(String path, SearchPace pace) {
            this.path = (path.equals(Paths.ROOT) ? "" : path).getBytes(StandardCharsets.UTF_8);
            this.pace = pace;
        }

        @Override
        public void begin(int sessionCount, int aclCount) {}

        @Override
        public void session(long sessionId, int timeoutMillis) {
            pace.step();
        }

        @Override
        public void acl(long key, List<Acl> entries) {
            pace.step();
            if (found && key == aclKey) {
                acl = entries;
                throw new Done();
            }
        }

        @Override
        public void znode(ZnodeRecord znode) {
            pace.step();
            int pathEnd = znode.pathOffset + znode.pathLength;
            if (!Arrays.equals(path, 0, path.length, znode.pathBytes, znode.pathOffset, pathEnd)) {
                return;
            }
            found = true;
            aclKey = znode.aclKey;
            czxid = znode.czxid;
            mzxid = znode.mzxid;
            pzxid = znode.pzxid;
            aversion = znode.aversion;
            ephemeral = EphemeralOwner.session(znode.ephemeralOwner, true) != 0;
            if (znode.dataLength >= 0) {
                int end = znode.dataOffset + znode.dataLength;
                data = Slice.of(Arrays.copyOfRange(znode.dataBytes, znode.dataOffset, end));
            }
        }

        @Override
        public void end() {}
    }
}
