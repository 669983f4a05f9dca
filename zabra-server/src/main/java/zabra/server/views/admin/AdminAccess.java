package zabra.server.views.admin;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import zabra.network.http.HttpCall;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.server.data.AclSearch;
import zabra.tree.acl.Acls;
import zabra.tree.acl.AuthProvider;
import zabra.tree.acl.Authentication;
import zabra.tree.acl.IpAuthProvider;
import zabra.tree.acl.X509AuthProvider;

/**
 * Authorizes admin commands. The {@code Authorization} header must prove an identity to which the
 * root znode's ACL explicitly grants all permissions. Grants to {@code world:anyone} do not count:
 * by default they allow everything, and any password proves some identity.
 */
public final class AdminAccess {
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final String AUTHORIZATION = "Authorization";
    private static final String FORWARDED = "X-Forwarded-For";

    private final Acls acls;
    private final Acls ofClients;
    private final X509AuthProvider x509;
    private final Supplier<List<Acl>> root;
    private final Predicate<List<Id>> restricted;
    private final Predicate<List<Id>> administrator;
    private final Function<List<Id>, UnaryOperator<String>> paths;
    private final boolean forwarded;

    /**
     * @param x509 maps certificates to identities
     * @param root the ACL of the root znode
     * @param restricted whether access rules apply to these identities
     * @param administrator whether these identities are an administrator's or the super user's
     * @param paths what these identities may see of a path
     * @param forwarded whether to trust {@code X-Forwarded-For}
     */
    public AdminAccess(
            Acls acls,
            X509AuthProvider x509,
            Supplier<List<Acl>> root,
            Predicate<List<Id>> restricted,
            Predicate<List<Id>> administrator,
            Function<List<Id>, UnaryOperator<String>> paths,
            boolean forwarded) {
        this.paths = paths;
        this.administrator = administrator;
        this.ofClients = acls;
        this.restricted = restricted;
        this.acls = acls.enforced();
        this.x509 = x509;
        this.root = root;
        this.forwarded = forwarded;
    }

    /**
     * The caller of a command.
     *
     * @param identities that were proved
     * @param host the address
     * @param refusal the error to send; empty if authorized
     */
    record Operator(List<Id> identities, String host, Optional<AdminAnswer> refusal) {}

    Operator operator(HttpCall call) {
        List<Id> identities = identities(call);
        boolean asked = call.header(AUTHORIZATION).isPresent();
        return new Operator(identities, host(call), refusal(asked, identities));
    }

    /** Turns a path into what the caller of a report may see of it. A report needs no login. */
    UnaryOperator<String> shownPaths(HttpCall call) {
        return paths.apply(identities(call));
    }

    private List<Id> identities(HttpCall call) {
        return call.header(AUTHORIZATION)
                .map(text -> identities(call, host(call), text.strip().split("\\s+", 2)))
                .orElse(List.of());
    }

    /**
     * Any client may have set the root's ACL, so a command that takes the whole tree must also ask
     * the other ACLs. Empty for an administrator, whom the configuration names.
     */
    Optional<AclSearch> aclSearch(Operator caller) {
        List<Id> identities = caller.identities();
        return administrator.test(identities)
                ? Optional.empty()
                : Optional.of(
                        new AclSearch((acl, permission) ->
                                ofClients.allows(acl, permission, identities)));
    }

    /** Refuses a caller who lacks this right on some znode. */
    static AdminAnswer lacks(String right) {
        return AdminAnswer.error(
                FORBIDDEN,
                "Not authorized",
                "the ACL of some znode does not give this identity "
                        + right
                        + ". Add the identity to load.administrators, or log in as the super user");
    }

    static boolean isRefusal(AdminAnswer answer) {
        return answer.status() == UNAUTHORIZED || answer.status() == FORBIDDEN;
    }

    private Optional<AdminAnswer> refusal(boolean asked, List<Id> identities) {
        if (!asked) {
            return Optional.of(
                    AdminAnswer.error(UNAUTHORIZED, "Auth info is missing for the command"));
        }
        if (identities.isEmpty()) {
            return Optional.of(AdminAnswer.error(UNAUTHORIZED, "Not authenticated"));
        }
        if (restricted.test(identities)) {
            // A snapshot has the whole tree, and any client may once have set the root's ACL.
            return Optional.of(
                    AdminAnswer.error(
                            FORBIDDEN,
                            "Not authorized",
                            "access rules are in force, so this identity must also be in"
                                    + " load.administrators"));
        }
        return acls.allowsAllByName(root.get(), identities)
                ? Optional.empty()
                : Optional.of(
                        AdminAnswer.error(
                                FORBIDDEN,
                                "Not authorized",
                                "the root znode must give this identity every permission by name;"
                                        + " or log in as the super user, whom"
                                        + " DigestAuthenticationProvider.superDigest names"));
    }

    private List<Id> identities(HttpCall call, String host, String[] parts) {
        String scheme = parts[0];
        if (scheme.equals(IpAuthProvider.SCHEME)) {
            return List.of(new Id(scheme, host));
        }
        AuthProvider provider = acls.provider(scheme);
        if (provider == null) {
            return List.of();
        }
        if (scheme.equals(X509AuthProvider.SCHEME)) {
            return call.certificate().map(x509::identities).orElse(List.of());
        }
        byte[] proof = parts.length < 2 ? null : parts[1].getBytes(StandardCharsets.UTF_8);
        return provider.authenticate(proof, host) instanceof Authentication.Accepted(List<Id> ids)
                ? ids
                : List.of();
    }

    private String host(HttpCall call) {
        Optional<String> said = forwarded ? call.header(FORWARDED) : Optional.empty();
        // The proxy adds the last address. The caller can choose all others.
        return said.map(hosts -> hosts.substring(hosts.lastIndexOf(',') + 1).strip())
                .orElse(call.remoteHost());
    }
}
