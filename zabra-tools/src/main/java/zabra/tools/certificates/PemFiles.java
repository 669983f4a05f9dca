package zabra.tools.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import zabra.storage.DurableFiles;
import zabra.storage.EditedLines;

/** Reads and writes certificates and EC keys as text. */
final class PemFiles {
    private PemFiles() {}

    /** At least one. */
    static List<X509Certificate> readCertificates(Path file)
            throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            List<X509Certificate> all =
                    CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (all.isEmpty()) {
                throw new CertificateException(file + " is empty");
            }
            return all;
        }
    }

    static PrivateKey readKey(Path file) throws IOException, GeneralSecurityException {
        byte[] encoded =
                Base64.getMimeDecoder()
                        .decode(EditedLines.text(file).replaceAll("-----.*-----", ""));
        return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
    }

    static void write(Path file, List<X509Certificate> certificates)
            throws IOException, GeneralSecurityException {
        byte[] text = text(certificates).getBytes(UTF_8);
        DurableFiles.replace(file, out -> out.write(text));
    }

    /** Only the owner can read the file. */
    static void writeKey(Path file, PrivateKey key, X509Certificate... certificates)
            throws IOException, GeneralSecurityException {
        byte[] text =
                (block("PRIVATE KEY", key.getEncoded()) + text(List.of(certificates)))
                        .getBytes(UTF_8);
        DurableFiles.replacePrivately(file, out -> out.write(text));
    }

    private static String text(List<X509Certificate> certificates) throws GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(block("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    private static String block(String label, byte[] encoded) {
        return "-----BEGIN "
                + label
                + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded)
                + "\n-----END "
                + label
                + "-----\n";
    }
}
