package zabra.client.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import zabra.protocol.CertificateHosts;

/** Does the TLS handshake of a client's socket, with the check of the server's name. */
public final class TlsHandshake {
    private TlsHandshake() {}

    /**
     * Does nothing for plain text. If the socket asks for a check of the name that the JDK cannot
     * do, this method checks the name before the caller can send anything.
     *
     * @param server to which the socket is connected
     */
    public static void run(Socket connected, InetSocketAddress server) throws IOException {
        if (!(connected instanceof SSLSocket tls)) {
            return;
        }
        SSLParameters parameters = tls.getSSLParameters();
        boolean ownCheck =
                "HTTPS".equals(parameters.getEndpointIdentificationAlgorithm())
                        && CertificateHosts.needsOwnCheck(server.getHostString());
        if (ownCheck) {
            // A socket ignores null here.
            parameters.setEndpointIdentificationAlgorithm("");
            tls.setSSLParameters(parameters);
        }
        tls.startHandshake();
        if (ownCheck) {
            CertificateHosts.verify(tls.getSession());
        }
    }
}
