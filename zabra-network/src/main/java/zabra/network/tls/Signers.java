package zabra.network.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the trusted authorities on which a server's certificates depend. */
final class Signers {
    private Signers() {}

    /**
     * The trusted certificates above the presented ones, up to the roots. If the store has a
     * renewed authority beside the old one, the later end counts.
     */
    static List<X509Certificate> of(
            List<X509Certificate> presented, List<X509Certificate> trusted) {
        List<X509Certificate> all = new ArrayList<>(presented);
        for (int i = 0; i < all.size(); i++) {
            X509Certificate below = all.get(i);
            trusted.stream()
                    .filter(authority -> hasSigned(authority, below))
                    .max(Comparator.comparing(X509Certificate::getNotAfter))
                    .filter(authority -> !all.contains(authority))
                    .ifPresent(all::add);
        }
        return List.copyOf(all.subList(presented.size(), all.size()));
    }

    static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
        if (!authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
