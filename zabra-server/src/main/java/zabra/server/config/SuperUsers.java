package zabra.server.config;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.SaslAuthProvider;
import zabra.tree.acl.X509AuthProvider;

/**
 * The identities that a configuration makes super users. A login adds {@link Acls#SUPER} to such an
 * identity.
 */
public record SuperUsers(Set<Id> named) {
    public static SuperUsers of(AuthConfig auth) {
        Set<Id> all = new HashSet<>();
        all.add(new Id(DigestAuthProvider.SCHEME, auth.superDigest()));
        all.add(new Id(X509AuthProvider.SCHEME, auth.x509SuperUser()));
        auth.sasl()
                .ifPresent(sasl ->
                        sasl.superUsers()
                                .forEach(name -> all.add(new Id(SaslAuthProvider.SCHEME, name))));
        all.removeIf(id -> id.id().isEmpty());
        return new SuperUsers(all);
    }

    /** Whether a client has logged in as a super user of an earlier configuration only. */
    public boolean hasRemoved(List<Id> identities) {
        return identities.contains(Acls.SUPER)
                && identities.stream()
                        .noneMatch(
                                id -> named.contains(id) || id.scheme().equals(Acls.LOCAL_SCHEME));
    }
}
