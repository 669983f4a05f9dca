package zabra.network.tls;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Key stores as files, for tests: one authority, and whom it signs. */
public final class TestStores {
    /** A whole second, as certificates have. */
    public static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");

    private final Path directory;
    private final X509Bundle authority;

    public TestStores(Path directory) throws Exception {
        this.directory = directory;
        this.authority = signed("CN=authority", NOW.plusSeconds(1_000_000_000)).buildSelfSigned();
    }

    private static CertificateBuilder signed(String subject, Instant until) {
        return new CertificateBuilder()
                .ecp256()
                .subject(subject)
                .notBefore(NOW.minusSeconds(1_000_000_000))
                .notAfter(until)
                .setIsCertificateAuthority(subject.equals("CN=authority"));
    }

    public X509Bundle authority() {
        return authority;
    }

    /** One that is still to be signed. */
    public CertificateBuilder certificate(String subject) {
        return signed(subject, NOW.plusSeconds(1_000_000_000));
    }

    public X509Bundle issue(String subject, Instant until) throws Exception {
        return signed(subject, until).buildIssuedBy(authority);
    }

    /** Key and certificate as text, as {@code server.pem}. */
    Path write(X509Bundle bundle) throws IOException {
        return write("server.pem", bundle);
    }

    public Path write(String name, X509Bundle bundle) throws IOException {
        return write(name, bundle.getPrivateKeyPEM() + bundle.getCertificatePathPEM());
    }

    public Path write(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }

    /** What a server's port has whose certificate and authority are in these files. */
    public static TlsOptions mutual(Path keys, Path authority, NameRules names) {
        return new TlsOptions(
                store("tls.certificate", keys, ""),
                Optional.of(store("tls.authority", authority, "")),
                List.of("TLSv1.3", "TLSv1.2"),
                List.of(),
                ClientAuth.NEED,
                names,
                TlsOptions.Revocation.UNCHECKED,
                Optional.empty(),
                Optional.empty(),
                TlsOptions.Provider.JDK);
    }

    /** Keys of this file; nobody is asked for a certificate. */
    static TlsOptions options(Path keys, String password) {
        return new TlsOptions(
                store("ssl.keyStore.location", keys, password),
                Optional.empty(),
                List.of("TLSv1.3"),
                List.of(),
                ClientAuth.NONE,
                NameRules.UNCHECKED,
                TlsOptions.Revocation.UNCHECKED,
                Optional.empty(),
                Optional.empty(),
                TlsOptions.Provider.JDK);
    }

    static StoreOptions store(String key, Path file, String password) {
        return new StoreOptions(
                key, file, Optional.empty(), Optional.empty(), password, Optional.empty());
    }
}
