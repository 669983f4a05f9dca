package zabra.network.sasl;

import java.util.Optional;
import zabra.protocol.Id;

/**
 * What a client has logged in with, so that the server can tell later whether that still counts.
 *
 * @param user the name that the client has proved
 * @param identity the name as ACLs have it
 * @param password empty with Kerberos
 */
public record SaslProof(String user, Id identity, Optional<String> password) {
    /** Without the secret. */
    @Override
    public String toString() {
        return "SaslProof[" + user + "]";
    }
}
