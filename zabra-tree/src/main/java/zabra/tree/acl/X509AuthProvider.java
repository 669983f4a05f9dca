package zabra.tree.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import zabra.protocol.Id;

/**
 * Scheme {@code x509}: a client is whom the certificate names that it showed when it connected by
 * TLS. The identity, which is also the ACL id, is the certificate's subject as RFC 2253 writes it:
 * {@code CN=alice,O=Example}. Many certificates have an empty subject, so that identity matches no
 * ACL entry.
 */
public final class X509AuthProvider implements AuthProvider {
    public static final String SCHEME = "x509";

    private static final String SPIFFE = "spiffe://";

    private volatile String superUser;

    /** Null if alternative names do not count. */
    private final Pattern alternativeNames;

    /**
     * @param superUser the subject that is also {@link Acls#SUPER}; empty for none
     * @param namePattern see {@link SanAuthProvider}; empty for none
     */
    public X509AuthProvider(String superUser, String namePattern) {
        this.superUser = superUser;
        this.alternativeNames = namePattern.isEmpty() ? null : Pattern.compile(namePattern);
    }

    @Override
    public String scheme() {
        return SCHEME;
    }

    /**
     * All identities that the certificate proves, also those of the scheme {@code san}. The subject
     * comes first, but last in a SPIFFE certificate. So the leader can tell the two kinds apart,
     * also if the pattern keeps only a part of a name.
     */
    public List<Id> identities(ClientCertificate certificate) {
        List<Id> identities = new ArrayList<>();
        if (!certificate.subject().isEmpty() && certificate.subject().equals(superUser)) {
            identities.add(Acls.SUPER);
        }
        int first = identities.size();
        if (alternativeNames != null) {
            for (String name : SanAuthProvider.names(certificate, alternativeNames)) {
                identities.add(new Id(SanAuthProvider.SCHEME, name));
            }
        }
        boolean spiffe =
                certificate.alternativeNames().stream()
                        .anyMatch(name -> name.startsWith("URI:" + SPIFFE));
        identities.add(spiffe ? identities.size() : first, new Id(SCHEME, certificate.subject()));
        return List.copyOf(identities);
    }

    /**
     * Whether this identity is a subject that other clients may have, too: an empty subject, or
     * that of a SPIFFE certificate with a {@code san} identity. SPIRE gives one subject to all
     * workloads.
     */
    static boolean isSharedSubject(Id identity, List<Id> all) {
        if (!identity.scheme().equals(SCHEME)) {
            return false;
        }
        for (Id earlier : all.subList(0, Math.max(0, all.indexOf(identity)))) {
            if (earlier.scheme().equals(SanAuthProvider.SCHEME)) {
                return true;
            }
        }
        return "".equals(identity.id());
    }

    @Override
    public boolean comesWithConnection() {
        return true;
    }

    /** Of who showed no certificate. */
    @Override
    public Authentication authenticate(byte[] auth, String remoteAddress) {
        return Authentication.REFUSED;
    }

    @Override
    public boolean isValid(String id) {
        if (id == null) {
            return false;
        }
        try {
            new X500Principal(id);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public boolean matches(String id, String aclId) {
        return !id.isEmpty() && id.equals(aclId);
    }

    @Override
    public boolean isAuthenticating() {
        return true;
    }

    /** Applies to later connections. Any thread. */
    public void setSuperUser(String subject) {
        superUser = subject;
    }
}
