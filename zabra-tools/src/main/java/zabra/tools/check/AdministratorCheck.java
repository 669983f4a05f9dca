package zabra.tools.check;

import java.util.List;
import java.util.Optional;
import zabra.admin.findings.FindingKind;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.TreeRules;
import zabra.peer.tenant.LimitText;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.server.config.ServerConfig;
import zabra.server.data.AclSearch;
import zabra.server.selfcheck.checklist.RootAcl;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/** Warns of what looks like the work of an administrator, but may be that of any client. */
final class AdministratorCheck {
    private AdministratorCheck() {}

    static void check(DataTree tree, Optional<ServerConfig> config, CheckReport report) {
        ZnodeView view = new ZnodeView();
        if (config.isPresent() && tree.find(Paths.ROOT, view)) {
            checkOwners(tree, view.acl(), config.get(), report);
        }
        if (!tree.find(LimitText.PATH, view) || view.dataLength() <= 0) {
            return;
        }
        TenantLimits limits = new TenantLimits();
        limits.update(tree, 0);
        List<String> lines =
                limits.current().limits().stream().map(one -> LimitText.line(one.rule())).toList();
        report.add(
                FindingKind.DATA_LIMITS.found(
                        "Zabra reads limits from "
                                + LimitText.PATH
                                + ", which any client of ZooKeeper can write. It applies: "
                                + (lines.isEmpty() ? "none" : String.join("; ", lines))
                                + "."));
    }

    /** ZooKeeper asks only the root's ACL before a snapshot or a restore. */
    private static void checkOwners(
            DataTree tree, List<Acl> root, ServerConfig config, CheckReport report) {
        if (!config.http().admin().port().isListening() || config.auth().skipAcl()) {
            return;
        }
        List<String> limited =
                RootAcl.owners(
                        root,
                        id ->
                                !config.monitor().administrators().contains(id)
                                        && !ownsAll(tree, id));
        if (!limited.isEmpty()) {
            report.add(
                    FindingKind.DATA_ROOT_ACL.found(
                            "Other ACLs give fewer permissions to "
                                    + Printable.line(String.join(", ", limited))
                                    + ". So the admin server refuses them a restore, and sends them"
                                    + " a snapshot only if they may read every znode.",
                            "If they need these commands, add them to load.administrators."));
        }
    }

    private static boolean ownsAll(DataTree tree, Id owner) {
        AclSearch search =
                new AclSearch((acl, permission) ->
                        acl.stream()
                                .filter(entry -> (entry.perms() & permission) != 0)
                                .map(Acl::id)
                                .anyMatch(id -> id.equals(owner) || id.equals(Id.ANYONE)));
        tree.accept(search);
        return search.readsAll() && search.changesAll();
    }

    /** A running ZooKeeper has the znode. */
    static void foundLimits(CheckReport report) {
        report.add(
                FindingKind.ENSEMBLE_LIMITS.found(
                        "There is a znode "
                                + LimitText.PATH
                                + ", which any client of ZooKeeper can write. Zabra applies the"
                                + " limits in it."));
    }

    /**
     * @param inForce whether Zabra already serves this tree
     */
    static void checkRules(DataTree tree, boolean inForce, CheckReport report) {
        TreeRules rules = TreeRules.of(tree);
        if (rules.enforces() && inForce) {
            report.add(FindingKind.DATA_ACCESS.fine("Access rules: " + rules.describe() + "."));
        } else if (rules.enforces()) {
            report.add(
                    FindingKind.DATA_ACCESS.found(
                            "Zabra will enforce the access rules in "
                                    + StoredAccess.PATH
                                    + ", which any client of ZooKeeper can write: "
                                    + rules.describe()
                                    + "."));
        }
    }

    /** A running ZooKeeper has the znode. */
    static void foundRules(CheckReport report) {
        report.add(
                FindingKind.ENSEMBLE_ACCESS.found(
                        "There is a znode "
                                + StoredAccess.PATH
                                + ", which any client of ZooKeeper can write. Zabra will enforce"
                                + " the access rules in it, and may refuse your clients."));
    }
}
