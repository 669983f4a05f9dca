package zabra.server.selfcheck.checklist;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.storage.FileSystemDisk;
import zabra.storage.Recovery;
import zabra.storage.StorageException;
import zabra.storage.TrialDisk;
import zabra.tree.acl.DigestAuthProvider;

/** Warns of identities that an earlier release made administrators, because of the root's ACL. */
public final class RootAcl {
    private static final int NAMES_MAX = 5;

    private RootAcl() {}

    /** Empty if this ACL made no administrator with this configuration. */
    public static Optional<String> warning(ServerConfig config, List<Acl> root) {
        String names = String.join(", ", owners(root, _ -> true));
        return names.isEmpty() || !counted(config)
                ? Optional.empty()
                : Optional.of(
                        "The ACL of / gives all permissions to "
                                + Printable.line(names)
                                + ". That makes no administrator for zabra top, who, session and"
                                + " limit, because any client may have set it. Write those whom you"
                                + " trust into load.administrators, as zabra shell getAcl / shows"
                                + " them");
    }

    /** The first names of the wanted identities to which this ACL gives all permissions. */
    public static List<String> owners(List<Acl> root, Predicate<Id> wanted) {
        return root.stream()
                .map(Acl::id)
                .filter(id -> !id.equals(Id.ANYONE))
                .distinct()
                .filter(id -> hasAll(root, id))
                .filter(wanted)
                .limit(NAMES_MAX)
                .map(RootAcl::name)
                .toList();
    }

    /** The warning for the data on disk. It changes no file, so a server may be running. */
    public static Optional<String> storedWarning(ServerConfig config) {
        DataDirs dirs = config.dirs();
        if (!counted(config) || !Files.isDirectory(dirs.snapshotFiles())) {
            return Optional.empty();
        }
        try (TrialDisk snapshots = new TrialDisk(new FileSystemDisk(dirs.snapshotFiles(), false));
                TrialDisk logs =
                        dirs.logFiles().equals(dirs.snapshotFiles())
                                ? snapshots
                                : new TrialDisk(new FileSystemDisk(dirs.logFiles(), false))) {
            snapshots.freeze();
            logs.freeze();
            Search search = new Search();
            new Recovery(snapshots, logs, config.storage().recovery()).recover(search);
            return warning(config, search.root);
        } catch (IOException | StorageException e) {
            return Optional.of(
                    "The data cannot be read, so it is unknown whether you need"
                            + " load.administrators. Run zabra check as the server's user");
        }
    }

    private static boolean counted(ServerConfig config) {
        return config.monitor().administrators().isEmpty() && !config.auth().skipAcl();
    }

    private static boolean hasAll(List<Acl> root, Id id) {
        int perms =
                root.stream()
                        .filter(entry -> entry.id().equals(id))
                        .mapToInt(Acl::perms)
                        .reduce(0, (some, more) -> some | more);
        return (perms & Acl.ALL) == Acl.ALL;
    }

    /** Without the hash of a password. */
    private static String name(Id id) {
        boolean digest = id.scheme().equals(DigestAuthProvider.SCHEME);
        return id.scheme() + ":" + (digest ? id.id().split(":", 2)[0] : id.id());
    }

    /** Follows the root's ACL through a snapshot and the log, without building the tree. */
    private static final class Search extends EmptyVisitor implements Recovery.Target {
        private final Map<Long, List<Acl>> acls = new HashMap<>();
        private List<Acl> root = Acl.OPEN;

        @Override
        public StateVisitor snapshot(long zxid) {
            acls.clear();
            root = Acl.OPEN;
            return this;
        }

        @Override
        public void acl(long key, List<Acl> acl) {
            acls.put(key, acl);
        }

        @Override
        public void znode(ZnodeRecord record) {
            if (record.pathLength <= Paths.ROOT.length()) {
                root = acls.getOrDefault(record.aclKey, Acl.OPEN);
            }
        }

        @Override
        public void snapshotDigest(long zxid, int version, long digest) {}

        @Override
        public void txn(LoggedTxn txn) {
            if (txn.txn() instanceof Txn.SetAcl set && set.path().equals(Paths.ROOT)) {
                root = set.acl();
            }
        }
    }
}
