package zabra.network.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The certificates and keys in the {@link PemBlock blocks} of a text file. */
public final class PemFile {
    private static final Set<String> PLAIN = Set.of("CERTIFICATE", "X509 CERTIFICATE");

    private record Entry(X509Certificate certificate, CertificateUse.Uses uses) {}

    private final List<Entry> entries = new ArrayList<>();
    private final List<PrivateKey> keys = new ArrayList<>();

    private PemFile() {}

    /**
     * @param password of encrypted keys; null to read only the certificates
     * @throws IOException where a block is damaged or a key cannot be decrypted
     */
    public static PemFile read(byte[] content, char[] password)
            throws IOException, GeneralSecurityException {
        return of(PemBlock.in(content, _ -> {}), password);
    }

    static PemFile of(List<PemBlock> blocks, char[] password)
            throws IOException, GeneralSecurityException {
        PemFile file = new PemFile();
        for (PemBlock block : blocks) {
            if (PLAIN.contains(block.kind()) || hasUses(block)) {
                file.entries.add(entry(block));
            } else if (isKey(block) && password != null) {
                if (block.isEncrypted()) {
                    throw new IOException(
                            "its key is encrypted in an old format; convert it: openssl pkcs8"
                                    + " -topk8");
                }
                file.keys.add(PrivateKeys.read(block.kind(), block.bytes(), password));
            }
        }
        return file;
    }

    /** Whether the block says for which uses its certificate is trusted. */
    static boolean hasUses(PemBlock block) {
        return block.kind().equals("TRUSTED CERTIFICATE");
    }

    static boolean isKey(PemBlock block) {
        return block.kind().endsWith("PRIVATE KEY");
    }

    private static Entry entry(PemBlock block) throws IOException, GeneralSecurityException {
        ByteArrayInputStream in = new ByteArrayInputStream(block.bytes());
        X509Certificate certificate =
                (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        return new Entry(
                certificate, CertificateUse.read(hasUses(block) ? in.readAllBytes() : new byte[0]));
    }

    public List<X509Certificate> certificates() {
        return entries.stream().map(Entry::certificate).toList();
    }

    /** The certificates that the file does not exclude from any of these uses. */
    public List<X509Certificate> certificatesFor(CertificateUse... uses) {
        return certificatesWith(given -> given.allowed().containsAll(List.of(uses)));
    }

    RejectingTrust.Marks marksFor(CertificateUse use) {
        return new RejectingTrust.Marks(
                certificatesWith(given -> !given.allowed().contains(use)),
                certificatesWith(given -> given.allowed().contains(use) && given.byName()));
    }

    /** Takes only the first block of a repeated certificate, as OpenSSL does. */
    private List<X509Certificate> certificatesWith(Predicate<CertificateUse.Uses> wanted) {
        Map<X509Certificate, Entry> first = new LinkedHashMap<>();
        entries.forEach(entry -> first.putIfAbsent(entry.certificate, entry));
        return first.values().stream()
                .filter(entry -> wanted.test(entry.uses))
                .map(Entry::certificate)
                .toList();
    }

    public List<PrivateKey> keys() {
        return keys;
    }
}
