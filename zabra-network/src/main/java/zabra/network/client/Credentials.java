package zabra.network.client;

import java.util.List;
import java.util.Optional;
import zabra.network.sasl.SaslProof;
import zabra.network.tls.ShownCertificate;

/**
 * What a client at a client port has used to get in.
 *
 * @param port of the server
 */
public record Credentials(
        int port, Optional<ShownCertificate> certificate, List<SaslProof> logins) {}
