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

    /** All identities that the certificate proves, also those of the scheme {@code san}. */
    public List<Id> identities(ClientCertificate certificate) {
        List<Id> identities = new ArrayList<>();
        if (!certificate.subject().isEmpty() && certificate.subject().equals(superUser)) {
            identities.add(Acls.SUPER);
        }
        identities.add(new Id(SCHEME, certificate.subject()));
        if (alternativeNames != null) {
            for (String name : SanAuthProvider.names(certificate, alternativeNames)) {
                identities.add(new Id(SanAuthProvider.SCHEME, name));
            }
        }
        return List.copyOf(identities);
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
