package zabra.tools.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import zabra.storage.DurableFiles;

/**
 * A directory with an authority, and a subdirectory for each holder. A certificate is written after
 * its key, and the key of a certificate is never replaced. So an interrupted run can be repeated.
 */
public final class CertificateDirectory {

    /**
     * @param state created, renewed or kept
     */
    public record Entry(
            String directory, String subject, List<String> hosts, long endTime, String state) {}

    private final Path directory;
    private final Instant now;
    private final Authority authority;
    private final boolean created;

    /** Reads the authority, or creates one. */
    public CertificateDirectory(Path directory, Instant now) throws IOException {
        this.directory = directory;
        this.now = now;
        Path certificate = directory.resolve("ca.crt");
        Path key = directory.resolve("ca.key");
        created = !Files.exists(certificate);
        if (created == Files.exists(key)) {
            throw new IOException(
                    directory
                            + " has only one of ca.crt and ca.key. Put the other file back, or"
                            + " choose another directory for a new authority");
        }
        try {
            authority =
                    created
                            ? Authority.create(now)
                            : new Authority(readCertificate(certificate), readKey(key));
            authority.certificate().checkValidity();
            if (created) {
                Files.createDirectories(directory);
                writeSecret(key, pem(authority.key()));
                write(certificate, pem(authority.certificate()));
            }
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(
                    "the authority in "
                            + directory
                            + " has expired, or this command has not made it. Choose another"
                            + " directory",
                    e);
        }
    }

    public Entry authority() {
        return entry(directory, authority.certificate(), List.of(), created ? "created" : "kept");
    }

    /** The holders that have a certificate here, with the hosts in their certificates. */
    public List<Holder> holders() throws IOException {
        List<Holder> all = new ArrayList<>();
        try (Stream<Path> inside = Files.list(directory)) {
            for (Path own :
                    inside.filter(each -> Files.exists(each.resolve("tls.crt")))
                            .sorted()
                            .toList()) {
                String name = own.getFileName().toString();
                all.add(
                        new Holder(
                                name,
                                name.matches("server(-\\d+)?")
                                        ? hosts(readCertificate(own.resolve("tls.crt")))
                                        : List.of()));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "a certificate in " + directory + " cannot be read: " + e.getMessage(), e);
        }
        return all;
    }

    /**
     * Gives the holder a certificate. An existing one is renewed if it lacks a host, and keeps its
     * key and its other hosts.
     *
     * @param renew whether to renew it in any case
     */
    public Entry issue(Holder wanted, Duration validity, boolean renew) throws IOException {
        Path own = Files.createDirectories(directory.resolve(wanted.name()));
        Path file = own.resolve("tls.crt");
        try {
            if (!Files.exists(file)) {
                KeyPair keys = Authority.newKeys();
                writeSecret(own.resolve("tls.key"), pem(keys.getPrivate()));
                return sign(wanted, keys, validity, "created");
            }
            X509Certificate old = readCertificate(file);
            old.verify(authority.certificate().getPublicKey());
            List<String> known = wanted.hosts().isEmpty() ? List.of() : hosts(old);
            if (!renew && known.containsAll(wanted.hosts())) {
                return entry(own, old, known, "kept");
            }
            Holder holder =
                    new Holder(
                            wanted.name(),
                            Stream.concat(wanted.hosts().stream(), known.stream())
                                    .distinct()
                                    .toList());
            return sign(
                    holder,
                    new KeyPair(old.getPublicKey(), readKey(own.resolve("tls.key"))),
                    validity,
                    "renewed");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(
                    "the files in "
                            + own
                            + " are damaged, or do not belong to ca.crt and ca.key of "
                            + directory,
                    e);
        }
    }

    private Entry sign(Holder holder, KeyPair keys, Duration validity, String state)
            throws IOException, GeneralSecurityException {
        Path own = directory.resolve(holder.name());
        X509Certificate certificate = authority.sign(holder, keys.getPublic(), now, validity);
        write(own.resolve("ca.crt"), pem(authority.certificate()));
        if (holder.hosts().isEmpty()) {
            // ZooKeeper's Java client needs these two forms.
            write(own.resolve("ca.pem"), pem(authority.certificate()));
            writeSecret(own.resolve("client.pem"), pem(keys.getPrivate()) + pem(certificate));
        }
        write(own.resolve("tls.crt"), pem(certificate));
        return entry(own, certificate, holder.hosts(), state);
    }

    private static Entry entry(
            Path place, X509Certificate certificate, List<String> hosts, String state) {
        return new Entry(
                place.toString(),
                certificate.getSubjectX500Principal().getName(),
                hosts,
                certificate.getNotAfter().toInstant().toEpochMilli(),
                state);
    }

    private static List<String> hosts(X509Certificate certificate) throws GeneralSecurityException {
        return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    private static X509Certificate readCertificate(Path file)
            throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static PrivateKey readKey(Path file) throws IOException, GeneralSecurityException {
        byte[] encoded =
                Base64.getMimeDecoder()
                        .decode(Files.readString(file).replaceAll("-----.*-----", ""));
        return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
    }

    private static String pem(X509Certificate certificate) throws GeneralSecurityException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    private static String pem(PrivateKey key) {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    private static String pem(String label, byte[] encoded) {
        return "-----BEGIN "
                + label
                + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded)
                + "\n-----END "
                + label
                + "-----\n";
    }

    private static void write(Path file, String text) throws IOException {
        DurableFiles.replace(file, out -> out.write(text.getBytes(UTF_8)));
    }

    private static void writeSecret(Path file, String text) throws IOException {
        DurableFiles.replacePrivately(file, out -> out.write(text.getBytes(UTF_8)));
    }
}
