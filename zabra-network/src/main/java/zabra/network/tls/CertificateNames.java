package zabra.network.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import zabra.protocol.CertificateHosts;

/** Decides whether a certificate is for an address or a host. */
final class CertificateNames {
    private CertificateNames() {}

    /** Whether the certificate has {@code name}, an address or a host. */
    static boolean has(X509Certificate certificate, String name) {
        byte[] address = address(name);
        return address == null
                ? CertificateHosts.has(certificate, name)
                : CertificateHosts.of(certificate).stream()
                        .anyMatch(given -> Arrays.equals(address, address(given)));
    }

    /** Whether it is for this host, or for one of the host's addresses. May wait for DNS. */
    static boolean hasHostOrAddress(X509Certificate certificate, String host) {
        try {
            return has(certificate, host)
                    || Arrays.stream(InetAddress.getAllByName(host))
                            .anyMatch(each -> has(certificate, each.getHostAddress()));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Null for a host. */
    private static byte[] address(String text) {
        if (!text.matches("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*(%.*)?")) {
            return null;
        }
        try {
            return InetAddress.getByName(text).getAddress();
        } catch (UnknownHostException e) {
            return null;
        }
    }
}
