package zabra.interop.server;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.client.ZKClientConfig;

/** Signs certificates, and says how clients use them. Its files are in one directory. */
public final class Authority {
    private final Path directory;
    private final X509Bundle root;

    public Authority(Path directory, String name) throws Exception {
        this.directory = directory;
        this.root =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=" + name)
                        .setIsCertificateAuthority(true)
                        .notAfter(Instant.now().plus(3650, ChronoUnit.DAYS))
                        .buildSelfSigned();
        Files.writeString(trustStore(), root.getCertificatePEM());
    }

    /** What trusts whom it signed. */
    public Path trustStore() {
        return directory.resolve("trust.pem");
    }

    /** For this machine, and for so many days. */
    public X509Bundle issue(String subject, int days) throws Exception {
        return issue(subject, days, new CertificateBuilder());
    }

    /** The same, also for the names that the builder has. */
    public X509Bundle issue(String subject, int days, CertificateBuilder builder) throws Exception {
        Instant now = Instant.now();

        return builder.ecp256()
                .subject(subject)
                .notBefore(now.minus(1000, ChronoUnit.DAYS))
                .notAfter(now.plus(days, ChronoUnit.DAYS))
                .addSanDnsName("localhost")
                .addSanIpAddress("127.0.0.1")
                .buildIssuedBy(root);
    }

    /** For no machine. */
    public X509Bundle issueWithoutHost(String subject) throws Exception {
        return new CertificateBuilder().ecp256().subject(subject).buildIssuedBy(root);
    }

    /** Writes a key store that replaces the one of this name at once, as good tools do. */
    public Path write(String name, X509Bundle bundle) throws IOException {
        Path next = directory.resolve(name + ".next");
        Files.writeString(next, bundle.getPrivateKeyPEM() + bundle.getCertificatePathPEM());
        return Files.move(
                next,
                directory.resolve(name),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING,
                java.nio.file.StandardCopyOption.ATOMIC_MOVE);
    }

    /** ZooKeeper's own client as the owner of a certificate with this subject. */
    public ZKClientConfig client(String subject) throws Exception {
        Path keys = write(subject.replaceAll("[^a-z]", "") + ".pem", issue(subject, 30));
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("zookeeper.client.secure", "true");
        config.setProperty(
                "zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.keyStore.location", keys.toString());
        config.setProperty("zookeeper.ssl.trustStore.location", trustStore().toString());
        return config;
    }

    /**
     * A bare connection.
     *
     * @param client whose certificate is shown, whether the server likes it or not; null for nobody
     */
    public SSLSocket connect(int port, X509Bundle client) throws IOException {
        return connect(port, context(client));
    }

    /** The same for one of many, which are let in faster after the first. */
    public SSLSocket connect(int port, SSLContext client) throws IOException {
        SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** Shows the certificate of this client; null for none. */
    public SSLContext context(X509Bundle client) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    client == null ? null : new KeyManager[] {new Stubborn(client)},
                    root.toTrustManagerFactory().getTrustManagers(),
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be set up", e);
        }
    }
}
