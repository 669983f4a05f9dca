package zabra.network.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Refuses each certificate below a rejected authority, as OpenSSL does. The JDK would accept it if
 * the store also has the root above that authority, or an intermediate below it.
 */
final class RejectingTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager jdk;
    private final Marks marks;

    /**
     * The certificates of a PEM file that have a mark for one use.
     *
     * @param trusted are marked as trusted for the use, whichever authority has signed them
     */
    record Marks(List<X509Certificate> rejected, List<X509Certificate> trusted) {
        static final Marks NONE = new Marks(List.of(), List.of());
    }

    RejectingTrust(X509ExtendedTrustManager jdk, Marks marks) {
        this.jdk = jdk;
        this.marks = marks;
    }

    private void refuseRejected(X509Certificate[] chain) throws CertificateException {
        if (hasRejectedSigner(chain)) {
            throw new CertificateException(
                    "the trust store rejects an authority of its chain for this use");
        }
    }

    /** Follows the signatures through the store, too, because a caller chooses what it sends. */
    private boolean hasRejectedSigner(X509Certificate... chain) {
        List<X509Certificate> known = new ArrayList<>(marks.rejected);
        Collections.addAll(known, jdk.getAcceptedIssuers());
        Collections.addAll(known, chain);
        List<X509Certificate> path = new ArrayList<>(List.of(chain[0]));
        for (int i = 0; i < path.size(); i++) {
            X509Certificate below = path.get(i);
            if (i > 0 && hasKeyOf(marks.rejected, below)) {
                return true;
            }
            if (!hasKeyOf(marks.trusted, below)) {
                known.stream()
                        .filter(each -> !path.contains(each) && Signers.hasSigned(each, below))
                        .forEachOrdered(path::add);
            }
        }
        return false;
    }

    /** Compares the keys, because one authority can have several certificates. */
    private static boolean hasKeyOf(List<X509Certificate> all, X509Certificate certificate) {
        return all.stream().anyMatch(one -> one.getPublicKey().equals(certificate.getPublicKey()));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        jdk.checkClientTrusted(chain, type);
        refuseRejected(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        jdk.checkClientTrusted(chain, type, socket);
        refuseRejected(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        jdk.checkClientTrusted(chain, type, engine);
        refuseRejected(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        jdk.checkServerTrusted(chain, type);
        refuseRejected(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        jdk.checkServerTrusted(chain, type, socket);
        refuseRejected(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        jdk.checkServerTrusted(chain, type, engine);
        refuseRejected(chain);
    }

    /** A running server notices by this list that it has lost an authority. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return Stream.of(jdk.getAcceptedIssuers())
                .filter(authority -> !hasRejectedSigner(authority))
                .toArray(X509Certificate[]::new);
    }
}
