package zabra.tools.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.security.auth.x500.X500Principal;
import zabra.tools.library.LibraryLoader;

/** Writes certificates and keys. The implementation has its own class loader. Thread-safe. */
public interface Encoder {
    String SIGNATURE = "SHA256withECDSA";

    static Encoder load() throws IOException {
        return LibraryLoader.load(
                Encoder.class,
                "zabra.tools.certificates.bouncy.BouncyEncoder",
                "certificates/bouncycastle-pkix.jar",
                "org.bouncycastle");
    }

    /** The self-signed certificate of a new authority. */
    X509Certificate authority(X500Principal name, KeyPair keys, Instant start, Instant end)
            throws IOException, GeneralSecurityException;

    /** Keeps the name, key, key identifier and dates, so that the certificates below stay valid. */
    X509Certificate signAgain(X509Certificate authority, PrivateKey key)
            throws IOException, GeneralSecurityException;

    /** The certificate of a server or a client. */
    X509Certificate sign(
            X509Certificate authority,
            PrivateKey signer,
            Holder holder,
            PublicKey key,
            Instant start,
            Instant end)
            throws IOException, GeneralSecurityException;

    /** Whether a date has a form that RFC 5280 forbids, and that strict readers refuse. */
    boolean hasWrongDates(X509Certificate certificate) throws GeneralSecurityException;

    /** A block of PEM. */
    String text(X509Certificate certificate) throws IOException, GeneralSecurityException;

    /** An EC key as a block of PEM, together with its public key. */
    String text(KeyPair keys) throws IOException;
}
