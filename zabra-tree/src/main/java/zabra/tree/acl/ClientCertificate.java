package zabra.tree.acl;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The names in the certificate that a client has proved to be its own.
 *
 * @param subject as RFC 2253 writes it; empty if the certificate has none
 * @param alternativeNames with their kinds, such as {@code URI:spiffe://example.org/solr}
 */
public record ClientCertificate(String subject, List<String> alternativeNames) {
    /** By their numbers in RFC 5280. */
    private static final Map<Integer, String> KINDS = Map.of(1, "email:", 2, "DNS:", 6, "URI:");

    public static ClientCertificate of(X509Certificate certificate) {
        Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException e) {
            names = null;
        }
        return new ClientCertificate(
                certificate.getSubjectX500Principal().getName(),
                names == null
                        ? List.of()
                        : names.stream()
                                .filter(name -> KINDS.containsKey((Integer) name.getFirst()))
                                .map(name -> KINDS.get((Integer) name.getFirst()) + name.get(1))
                                .toList());
    }
}
