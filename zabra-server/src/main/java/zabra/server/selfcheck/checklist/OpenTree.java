package zabra.server.selfcheck.checklist;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.network.tls.ClientAuth;
import zabra.peer.access.AccessControl;
import zabra.peer.access.AccessState;
import zabra.peer.access.TreeRules;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.server.config.AuthConfig;
import zabra.server.config.ServerConfig;

/** Finds out whether everybody who reaches a client port can change the tree. */
final class OpenTree {

    /** The other schemes give an identity to everybody: {@code digest} takes any password. */
    private static final Set<String> CHECKED_SCHEMES = Set.of("sasl", "x509");

    private OpenTree() {}

    static Finding check(ServerConfig config, List<Acl> root, AccessControl access) {
        if (access.keepsStrangersFromRoot()) {
            return FindingKind.TREE_OPEN.fine(
                    "Access rules keep unauthorized clients from writing to /"
                            + (access.state().stored().trial().isPresent()
                                    ? ", but they are only on trial."
                                    : "."));
        }
        boolean isRootOpen =
                root.stream()
                        .anyMatch(entry ->
                                entry.id().equals(Id.ANYONE) && (entry.perms() & ~Acl.READ) != 0);
        if (admitsOnlyKnownClients(config)) {
            return FindingKind.TREE_OPEN.fine(
                    "Only clients with a login or a certificate can connect."
                            + (isRootOpen || config.auth().skipAcl()
                                    ? " Each such client may change /."
                                    : ""));
        }
        if (config.auth().skipAcl()) {
            return FindingKind.TREE_OPEN.found(
                    "The tree is open to everybody: no ACL is checked.", "Remove skipACL=yes.");
        }
        if (isRootOpen) {
            return FindingKind.TREE_OPEN.found(
                    "The tree is open to everybody: any client may change /.");
        }
        return FindingKind.TREE_OPEN.fine(
                "The ACL of / keeps unauthorized clients from writing. Other ACLs were not read.");
    }

    /** Which access rules are in force, and what may be wrong with them. */
    static List<Finding> ofRules(AccessControl access, Predicate<Long> isMember) {
        List<Finding> found = new ArrayList<>();
        AccessState state = access.state();
        if (state.enforced() != null && !access.hasUnreadableRules()) {
            TreeRules rules = new TreeRules(state.stored().text(), state.change().wallMillis());
            found.add(
                    FindingKind.ACCESS_RULES.fine(
                            "Access rules: " + rules.describeWithoutNames() + "."));
        }
        for (long sid : access.ignoringServers()) {
            found.add(
                    FindingKind.ACCESS_IGNORED.found(
                            "Server " + sid + " serves clients, and may ignore the access rules.",
                            isMember.test(sid)
                                    ? "Update or stop that server: docs/access.md#older-servers"
                                    : "It is no member, so it cannot be asked. Add it with zabra"
                                            + " ensemble add, or stop it."));
        }
        if (access.hasUnreadableRules()) {
            found.add(
                    FindingKind.ACCESS_UNREADABLE.found(
                            "The access rules cannot be read, so only administrators have"
                                    + " access."));
        }
        return found;
    }

    private static boolean admitsOnlyKnownClients(ServerConfig config) {
        AuthConfig auth = config.auth();
        return (auth.enforceEnabled() && CHECKED_SCHEMES.containsAll(auth.enforceSchemes()))
                || (!SettingFindings.takesPlainClients(config)
                        && config.tls()
                                .clients()
                                .filter(tls -> tls.clientAuth() == ClientAuth.NEED)
                                .isPresent());
    }
}
