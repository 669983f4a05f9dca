package zabra.network.tls;

import java.util.List;
import java.util.Optional;

/**
 * How a port does TLS.
 *
 * @param keys the server's certificate with its key
 * @param trusted whom to believe when a certificate is shown; empty for the authorities that this
 *     Java believes
 * @param protocols in the JDK's names, the allowed ones
 * @param cipherSuites in the JDK's names; empty for the JDK's choice
 * @param clientAuth whether who connects must show a certificate
 * @param names which names a certificate must have
 * @param revocation how it is found out that a shown certificate was withdrawn
 * @param clientKeys replaces {@code keys} for outgoing connections
 * @param serverTrusted replaces {@code trusted} for incoming connections
 * @param provider the preferred implementation for incoming connections
 */
public record TlsOptions(
        StoreOptions keys,
        Optional<StoreOptions> trusted,
        List<String> protocols,
        List<String> cipherSuites,
        ClientAuth clientAuth,
        NameRules names,
        Revocation revocation,
        Optional<StoreOptions> clientKeys,
        Optional<StoreOptions> serverTrusted,
        Provider provider) {

    public TlsOptions {
        protocols = List.copyOf(protocols);
        cipherSuites = List.copyOf(cipherSuites);
    }

    public TlsOptions withProvider(Provider other) {
        return new TlsOptions(
                keys,
                trusted,
                protocols,
                cipherSuites,
                clientAuth,
                names,
                revocation,
                clientKeys,
                serverTrusted,
                other);
    }

    /** The implementation of TLS. */
    public enum Provider {
        JDK,
        /** If it cannot serve the port, the JDK does, and the log says why. */
        BORING_SSL
    }

    /** Where it is looked up whether a certificate was withdrawn. */
    public enum Revocation {
        /** Nowhere. */
        UNCHECKED,
        /** In the list that the certificate names. */
        LIST,
        /** At the service that the certificate names; where there is none, in the list. */
        SERVICE
    }
}
