package zabra.network.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.x500.X500Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The names in the certificates that the members show when this server calls them. A caller with
 * the same names is a member, also if its certificate lacks its host name. The names outlive a
 * renewal of this server's certificate, but not a restart. Thread-safe.
 */
public final class MemberNames {
    private static final Logger LOG = LoggerFactory.getLogger(MemberNames.class);

    /** By the host and port that this server has called. */
    private final Map<String, Shown> shown = new ConcurrentHashMap<>();

    private volatile Runnable onUnknownCaller = () -> {};

    private record Shown(Names names, boolean hasHost) {}

    /** All names of a certificate. A renewal keeps them. */
    private record Names(X500Principal subject, Set<String> alternatives) {
        static Names of(X509Certificate certificate) throws CertificateException {
            Set<String> alternatives = new HashSet<>();
            for (List<?> name :
                    Objects.requireNonNullElse(
                            certificate.getSubjectAlternativeNames(), List.<List<?>>of())) {
                Object value = name.get(1);
                alternatives.add(
                        name.getFirst()
                                + ":"
                                + (value instanceof byte[] bytes
                                        ? HexFormat.of().formatHex(bytes)
                                        : value));
            }
            return new Names(certificate.getSubjectX500Principal(), alternatives);
        }
    }

    /** Sets what runs when a caller is refused for its names. The action must not wait. */
    public void whenCallerIsUnknown(Runnable action) {
        onUnknownCaller = action;
    }

    void noteUnknownCaller() {
        onUnknownCaller.run();
    }

    /**
     * Remembers the names of the server that answers at this address. It may wait for DNS.
     *
     * @return false if the certificate lacks the host name, and an earlier one had it
     */
    boolean accept(X509Certificate certificate, String host, int port) throws CertificateException {
        String address = host + ":" + port;
        Names names = Names.of(certificate);
        Shown before = shown.get(address);
        if (before != null && before.names.equals(names)) {
            return true;
        }
        boolean hasHost = CertificateNames.hasHostOrAddress(certificate, host);
        if (!hasHost) {
            if (before != null && before.hasHost) {
                return false;
            }
            LOG.warn(
                    "The certificate {} of the server at {} lacks that host name. Every trusted"
                            + " certificate with the same names can now join the ensemble; issue"
                            + " one for {}",
                    names.subject.getName(),
                    address,
                    host);
        }
        shown.put(address, new Shown(names, hasHost));
        return true;
    }

    /** Whether a caller has the names of a member, or those of this server's own certificate. */
    boolean has(X509Certificate caller, X509Certificate own) throws CertificateException {
        Names names = Names.of(caller);
        return names.equals(Names.of(own))
                || shown.values().stream().anyMatch(each -> each.names.equals(names));
    }
}
