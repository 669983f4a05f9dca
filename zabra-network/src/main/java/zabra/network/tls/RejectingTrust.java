package zabra.network.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Refuses a chain that has a rejected authority, as OpenSSL does. The JDK would accept that chain
 * if a trusted root has signed the rejected authority.
 */
final class RejectingTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager jdk;
    private final List<X509Certificate> rejected;

    RejectingTrust(X509ExtendedTrustManager jdk, List<X509Certificate> rejected) {
        this.jdk = jdk;
        this.rejected = rejected;
    }

    /** Compares the keys, because one authority can have several certificates. */
    private void refuseRejected(X509Certificate[] chain) throws CertificateException {
        for (X509Certificate signer : List.of(chain).subList(1, chain.length)) {
            if (rejected.stream()
                    .anyMatch(one -> one.getPublicKey().equals(signer.getPublicKey()))) {
                throw new CertificateException(
                        "the trust store rejects an authority of its chain for this use");
            }
        }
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

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}
