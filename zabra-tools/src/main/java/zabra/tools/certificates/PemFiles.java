package zabra.tools.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.List;
import org.jspecify.annotations.Nullable;
import zabra.json.EditedLines;
import zabra.network.tls.CertificateUse;
import zabra.network.tls.PemFile;
import zabra.storage.DurableFiles;

/** Reads and writes certificates and EC keys as text. */
final class PemFiles {

    private PemFiles() {}

    /**
     * At least one. It refuses certificates with limited uses, because {@link #write} drops limits.
     */
    static List<X509Certificate> readCertificates(Path file)
            throws IOException, GeneralSecurityException {
        PemFile pem = read(file, null);
        List<X509Certificate> all = pem.certificates();
        if (!pem.certificatesFor(CertificateUse.values()).containsAll(all)) {
            throw new CertificateException(
                    file + " limits the uses of a certificate. Remove that block");
        }
        if (all.isEmpty()) {
            throw new CertificateException(file + " has no certificate");
        }
        return all;
    }

    static PrivateKey readKey(Path file) throws IOException, GeneralSecurityException {
        return read(file, new char[0]).keys().stream()
                .filter(ECPrivateKey.class::isInstance)
                .findFirst()
                .orElseThrow(() -> new InvalidKeyException(file + " has no EC key"));
    }

    private static PemFile read(Path file, char @Nullable [] password)
            throws IOException, GeneralSecurityException {
        return PemFile.read(content(file).getBytes(UTF_8), password);
    }

    private static String content(Path file) throws IOException {
        return EditedLines.asciiText(Files.readAllBytes(file));
    }

    static void write(Path file, List<X509Certificate> certificates)
            throws IOException, GeneralSecurityException {
        byte[] text = text(certificates).getBytes(UTF_8);
        DurableFiles.replace(file, out -> out.write(text));
    }

    /** Only the owner can read the file. */
    static void writeKey(Path file, KeyPair keys, X509Certificate... certificates)
            throws IOException, GeneralSecurityException {
        byte[] text = (Encoder.load().text(keys) + text(List.of(certificates))).getBytes(UTF_8);
        DurableFiles.replacePrivately(file, out -> out.write(text));
    }

    /** Adds the public key to a file that lacks it. The file keeps its owner and its mode. */
    static void completeKey(Path file, X509Certificate certificate)
            throws IOException, GeneralSecurityException {
        PrivateKey key = readKey(file);
        String text = Encoder.load().text(new KeyPair(certificate.getPublicKey(), key));
        if (new Authority(certificate, key).hasItsKey() && !content(file).contains(text)) {
            DurableFiles.replace(file, out -> out.write(text.getBytes(UTF_8)));
        }
    }

    private static String text(List<X509Certificate> certificates)
            throws IOException, GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(Encoder.load().text(certificate));
        }
        return text.toString();
    }
}
