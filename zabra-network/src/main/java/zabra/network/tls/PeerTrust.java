package zabra.network.tls;

import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Accepts certificates that the JDK trusts and that follow the rules for names. For the log, it
 * keeps the certificate that it has refused.
 */
final class PeerTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager jdk;
    private final NameRules names;
    private volatile Collection<String> members = List.of();

    /** Null unless the names that the members show count. */
    private volatile Known known;

    private record Known(MemberNames members, X509Certificate own) {}

    PeerTrust(X509ExtendedTrustManager jdk, NameRules names) {
        this.jdk = jdk;
        this.names = names;
    }

    /** On a thread that may wait: revocation and host names are asked of the network. */
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            jdk.checkClientTrusted(chain, authType, engine);
            if (names.callers()) {
                checkCaller(chain[0], engine.getPeerHost());
            }
        } catch (CertificateException e) {
            throw new RefusedCertificateException(chain[0], e);
        }
    }

    void setMembers(Collection<String> hosts) {
        members = hosts;
    }

    /** Has an effect only if the rules check callers, and leave the called servers unchecked. */
    void acceptNames(MemberNames shown, X509Certificate own) {
        if (names.callers() && !names.called()) {
            known = new Known(shown, own);
        }
    }

    private void checkCaller(X509Certificate certificate, String address)
            throws CertificateException {
        Known now = known;
        if (CertificateNames.has(certificate, address)
                || (now != null && now.members.has(certificate, now.own))
                || Stream.concat(names.hosts().stream(), members.stream())
                        .anyMatch(host -> CertificateNames.has(certificate, host))) {
            return;
        }
        String host = hostOf(address);
        if (host.equals(address) || !CertificateNames.has(certificate, host)) {
            if (now != null) {
                now.members.noteUnknownCaller();
            }
            throw new WrongNameException(
                    host.equals(address) ? address : address + " (" + host + ")");
        }
    }

    /**
     * The host name of an address, or the address itself. This machine's own address needs no
     * look-up.
     */
    private String hostOf(String address) {
        try {
            InetAddress from = InetAddress.getByName(address);
            if (from.isLoopbackAddress()) {
                return "localhost";
            }
            return names.reverseLookup() ? from.getCanonicalHostName() : address;
        } catch (UnknownHostException e) {
            return address;
        }
    }

    /** Likewise. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            jdk.checkServerTrusted(chain, authType, engine);
            if (!acceptsCalled(chain[0], engine.getPeerHost(), engine.getPeerPort())) {
                throw new WrongNameException(engine.getPeerHost());
            }
        } catch (CertificateException e) {
            throw new RefusedCertificateException(chain[0], e);
        }
    }

    private boolean acceptsCalled(X509Certificate certificate, String host, int port)
            throws CertificateException {
        Known now = known;
        return now == null
                ? !names.called() || CertificateNames.hasHostOrAddress(certificate, host)
                : now.members.accept(certificate, host, port);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        jdk.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        jdk.checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        jdk.checkClientTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        jdk.checkServerTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }

    /** A certificate that was shown and is not believed; the cause says why. */
    static final class RefusedCertificateException extends CertificateException {
        private static final long serialVersionUID = 1;

        private final transient X509Certificate certificate;

        private RefusedCertificateException(X509Certificate certificate, CertificateException why) {
            super(why.getMessage(), why);
            this.certificate = certificate;
        }

        X509Certificate certificate() {
            return certificate;
        }
    }

    /** A certificate does not name where it comes from; the message is that place. */
    static final class WrongNameException extends CertificateException {
        private static final long serialVersionUID = 1;

        private WrongNameException(String place) {
            super(place);
        }
    }
}
