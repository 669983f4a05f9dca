package zabra.tools.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A directory with an authority, and a subdirectory for each holder. A certificate is written after
 * its key, and the key of a certificate is never replaced. So an interrupted run can be repeated.
 */
public final class CertificateDirectory {

    /**
     * @param state created, renewed, kept, or updated if only its trusted authorities have changed
     */
    public record Entry(
            String directory, String subject, List<String> hosts, long endTime, String state) {}

    private final Path directory;
    private final Instant now;
    private final AuthorityFiles authorities;
    private String authorityState;
    private boolean trustChanged;

    /** Reads the authority, or creates one. */
    public CertificateDirectory(Path directory, Instant now) throws IOException {
        this.directory = directory;
        this.now = now;
        boolean created = !hasAuthority(directory);
        authorityState = created ? "created" : "kept";
        if (created == Files.exists(directory.resolve("ca.key"))) {
            throw new IOException(
                    directory
                            + " has only one of ca.crt and ca.key. Put the other file back, or"
                            + " choose another directory for a new authority");
        }
        try {
            if (created) {
                AuthorityFiles.create(directory, now);
            }
            authorities = new AuthorityFiles(directory);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(
                    "the authority in "
                            + directory
                            + " has expired, or this command has not made it. Choose another"
                            + " directory",
                    e);
        }
    }

    public static boolean hasAuthority(Path directory) {
        return Files.exists(directory.resolve("ca.crt"));
    }

    /** The authority that signs. */
    public Entry authority() {
        return entry(directory, authorities.signer().certificate(), List.of(), authorityState);
    }

    /**
     * The last step of a replacement of the authority; empty unless a replacement is unfinished.
     */
    public Optional<AuthorityStep> lastStep() {
        return authorities.lastStep();
    }

    /** Whether strict readers refuse the authority, until {@link #renewAuthority}. */
    public boolean hasFaultyAuthority() throws IOException {
        try {
            return Encoder.load().hasWrongDates(authorities.signer().certificate());
        } catch (GeneralSecurityException e) {
            throw damaged(directory, e);
        }
    }

    /** Signs a faulty authority again, and rewrites its faulty keys. */
    public void renewAuthority() throws IOException {
        try {
            authorities.completeKeys();
            if (hasFaultyAuthority()) {
                authorities.signAgain();
                authorityState = "renewed";
            }
        } catch (GeneralSecurityException e) {
            throw damaged(directory, e);
        }
    }

    /** Takes a step, or repeats the last one. Then {@link #issue} must follow for each holder. */
    public void take(AuthorityStep step) throws IOException {
        Optional<AuthorityStep> last = lastStep();
        AuthorityStep due = last.map(AuthorityStep::next).orElse(AuthorityStep.ADD);
        if (step != due && !last.equals(Optional.of(step))) {
            throw new IOException(
                    (last.isEmpty() ? "no replacement of the authority is under way, so " : "")
                            + "the next step in "
                            + directory
                            + " is --authority "
                            + due
                            + ", not "
                            + step
                            + ". See docs/security.md#replace-the-authority");
        }
        try {
            if (step == due) {
                switch (step) {
                    case ADD -> authorities.addNext(now);
                    case SWITCH -> {
                        authorities.switchToNext();
                        authorityState = "renewed";
                    }
                    case REMOVE -> removeOldAuthority();
                }
            }
            if (step != AuthorityStep.REMOVE) {
                giveTrust(authorities.trusted());
            }
            trustChanged = true;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw damaged(directory, e);
        }
    }

    private void removeOldAuthority() throws IOException, GeneralSecurityException {
        List<X509Certificate> left = List.of(authorities.signer().certificate());
        for (Holder holder : holders()) {
            if (!isSignedBy(
                    left, readCertificate(directory.resolve(holder.name()).resolve("tls.crt")))) {
                throw new IOException(
                        holder.name()
                                + " still has a certificate of the old authority. Run --authority"
                                + " switch again");
            }
        }
        giveTrust(left);
        authorities.trust(left);
    }

    private void giveTrust(List<X509Certificate> trusted)
            throws IOException, GeneralSecurityException {
        for (Holder holder : holders()) {
            giveTrust(holder, trusted);
        }
    }

    private void giveTrust(Holder holder, List<X509Certificate> trusted)
            throws IOException, GeneralSecurityException {
        PemFiles.write(directory.resolve(holder.name()).resolve("ca.crt"), trusted);
        if (holder.hosts().isEmpty()) {
            // ZooKeeper's Java client needs this name.
            PemFiles.write(directory.resolve(holder.name()).resolve("ca.pem"), trusted);
        }
    }

    private static boolean isSignedBy(List<X509Certificate> some, X509Certificate certificate) {
        return some.stream()
                .anyMatch(authority -> {
                    try {
                        certificate.verify(authority.getPublicKey());
                        return true;
                    } catch (GeneralSecurityException e) {
                        return false;
                    }
                });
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
     * Gives the holder a certificate. An existing one is renewed if it lacks a host or has the old
     * authority, and keeps its key and its other hosts.
     *
     * @param renew whether to renew it in any case
     */
    public Entry issue(Holder wanted, Duration validity, boolean renew) throws IOException {
        Path own = Files.createDirectories(directory.resolve(wanted.name()));
        Path file = own.resolve("tls.crt");
        try {
            if (!Files.exists(file)) {
                KeyPair keys = Authority.newKeys();
                PemFiles.writeKey(own.resolve("tls.key"), keys);
                return sign(wanted, keys, validity, "created");
            }
            X509Certificate old = readCertificate(file);
            if (!isSignedBy(authorities.trusted(), old)) {
                throw new GeneralSecurityException("another authority has signed " + file);
            }
            List<String> known = wanted.hosts().isEmpty() ? List.of() : hosts(old);
            if (!renew
                    && known.containsAll(wanted.hosts())
                    && isSignedBy(List.of(authorities.signer().certificate()), old)) {
                return entry(own, old, known, trustChanged ? "updated" : "kept");
            }
            PemFiles.completeKey(own.resolve("tls.key"), old);
            Holder holder =
                    new Holder(
                            wanted.name(),
                            Stream.concat(wanted.hosts().stream(), known.stream())
                                    .distinct()
                                    .toList());
            return sign(
                    holder,
                    new KeyPair(old.getPublicKey(), PemFiles.readKey(own.resolve("tls.key"))),
                    validity,
                    "renewed");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw damaged(own, e);
        }
    }

    private IOException damaged(Path place, Exception cause) {
        return new IOException(
                "the files in "
                        + place
                        + " are damaged, or do not belong to ca.crt and ca.key of "
                        + directory,
                cause);
    }

    private Entry sign(Holder holder, KeyPair keys, Duration validity, String state)
            throws IOException, GeneralSecurityException {
        Path own = directory.resolve(holder.name());
        X509Certificate certificate =
                authorities.signer().sign(holder, keys.getPublic(), now, validity);
        giveTrust(holder, authorities.trusted());
        if (holder.hosts().isEmpty()) {
            // ZooKeeper's Java client needs the key and the certificate in one file.
            PemFiles.writeKey(own.resolve("client.pem"), keys, certificate);
        }
        PemFiles.write(own.resolve("tls.crt"), List.of(certificate));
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
        return PemFiles.readCertificates(file).getFirst();
    }
}
