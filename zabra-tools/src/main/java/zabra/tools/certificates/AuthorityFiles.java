package zabra.tools.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import zabra.storage.DurableFiles;

/**
 * The authorities of a directory. {@code ca.crt} has all that are trusted, the old one first, and
 * {@code ca.key} says which of them signs. {@code ca.next.key} is the key of an authority that does
 * not sign yet. Each {@link AuthorityStep} takes effect with the replacement of one file.
 */
final class AuthorityFiles {
    private final Path certificates;
    private final Path key;
    private final Path nextKey;
    private List<X509Certificate> trusted;
    private Authority signer;

    AuthorityFiles(Path directory) throws IOException, GeneralSecurityException {
        certificates = directory.resolve("ca.crt");
        key = directory.resolve("ca.key");
        nextKey = directory.resolve("ca.next.key");
        trusted = PemFiles.readCertificates(certificates);
        signer = authorityOf(key, trusted);
        signer.certificate().checkValidity();
    }

    static void create(Path directory, Instant now) throws IOException, GeneralSecurityException {
        Authority first = Authority.create(now);
        Files.createDirectories(directory);
        PemFiles.writeKey(directory.resolve("ca.key"), first.keys());
        PemFiles.write(directory.resolve("ca.crt"), List.of(first.certificate()));
    }

    private static Authority authorityOf(Path file, List<X509Certificate> trusted)
            throws IOException, GeneralSecurityException {
        PrivateKey own = PemFiles.readKey(file);
        for (X509Certificate certificate : trusted) {
            Authority candidate = new Authority(certificate, own);
            if (candidate.hasItsKey()) {
                return candidate;
            }
        }
        throw new GeneralSecurityException(file + " belongs to no certificate in ca.crt");
    }

    Authority signer() {
        return signer;
    }

    List<X509Certificate> trusted() {
        return trusted;
    }

    /** Empty unless the authority is being replaced. */
    Optional<AuthorityStep> lastStep() {
        if (trusted.size() == 1) {
            return Optional.empty();
        }
        return Optional.of(
                signer.certificate().equals(trusted.getFirst())
                        ? AuthorityStep.ADD
                        : AuthorityStep.SWITCH);
    }

    void signAgain() throws IOException, GeneralSecurityException {
        X509Certificate old = signer.certificate();
        signer = new Authority(Encoder.load().signAgain(old, signer.key()), signer.key());
        trust(
                trusted.stream()
                        .map(each -> each.equals(old) ? signer.certificate() : each)
                        .toList());
    }

    /** Rewrites stored keys that lack their public key, because strict readers refuse them. */
    void completeKeys() throws IOException, GeneralSecurityException {
        PemFiles.completeKey(key, signer.certificate());
        if (Files.exists(nextKey)) {
            PemFiles.completeKey(nextKey, trusted.getLast());
        }
    }

    void addNext(Instant now) throws IOException, GeneralSecurityException {
        Authority next = Authority.create(now);
        PemFiles.writeKey(nextKey, next.keys());
        trust(List.of(signer.certificate(), next.certificate()));
    }

    void switchToNext() throws IOException, GeneralSecurityException {
        if (!Files.exists(nextKey)) {
            throw new IOException(
                    nextKey
                            + " is missing. Put that key back. If it is lost, remove all but the"
                            + " first certificate from "
                            + certificates
                            + ", and begin again with --authority add");
        }
        signer = authorityOf(nextKey, trusted);
        DurableFiles.rename(nextKey, key);
    }

    void trust(List<X509Certificate> next) throws IOException, GeneralSecurityException {
        PemFiles.write(certificates, next);
        trusted = next;
    }
}
