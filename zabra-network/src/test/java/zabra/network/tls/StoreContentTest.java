package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files with keys and certificates, of every format, good and bad. */
final class StoreContentTest {
    /** By {@code openssl ecparam -genkey}. */
    private static final String OLD_KEY =
            """
            -----BEGIN EC PARAMETERS-----
            BggqhkjOPQMBBw==
            -----END EC PARAMETERS-----
            -----BEGIN EC PRIVATE KEY-----
            MHcCAQEEIDwNdtFzsBsOanXOPElHdwkeeW7WAmeDzThJQJXdA3d+oAoGCCqGSM49
            AwEHoUQDQgAEnnZ70EGnxY9yetKyk9Lt2I4E/u+7hpfXsxBt8+ZeG6SH/ju8KPvQ
            BnWZ4YuYyce08DZl7Xm+TbGjuJvS6M0aIg==
            -----END EC PRIVATE KEY-----
            """;

    /** The same, by {@code openssl pkcs8 -topk8}, with the password "secret". */
    private static final String ENCRYPTED_KEY =
            """
            -----BEGIN ENCRYPTED PRIVATE KEY-----
            MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAgb8rfBLEYI1wICCAAw
            DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEIYJIYtRRu+mnGauZjK2CUEEgZAH
            3LJuxYiHN5VKtPMZP2WvxUQwxsfSLDBkUlXilOR5UychGAUA/GGkRNgNO3T8Opwb
            bwdRYZqZSPPg75fGREpNz8yvklwQ1vwCaunXSK0NTBQsen9M5JXbLTYPGnrspofP
            Y4ADdc2huNoKqNMti8nifr9uJj87eyRJudefESu5XC0+TREXWdYz2Mkx7Gri6mI=
            -----END ENCRYPTED PRIVATE KEY-----
            """;

    private static final String CERTIFICATE =
            """
            -----BEGIN CERTIFICATE-----
            MIIBezCCASGgAwIBAgIUZJEpmJHI82xYmT4VTZFTnVveuaowCgYIKoZIzj0EAwIw
            EjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNjEyMTgwNDE1NDJaGA8yMTI2MTEyNDA0
            MTU0MlowEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH
            A0IABJ52e9BBp8WPcnrSspPS7diOBP7vu4aX17MQbfPmXhukh/47vCj70AZ1meGL
            mMnHtPA2Ze15vk2xo7ib0ujNGiKjUzBRMB0GA1UdDgQWBBROs9sFfy1PLHp37gJf
            0VGZjvhjGzAfBgNVHSMEGDAWgBROs9sFfy1PLHp37gJf0VGZjvhjGzAPBgNVHRMB
            Af8EBTADAQH/MAoGCCqGSM49BAMCA0gAMEUCIHWQaI55zm2kilml7/SvKWk5EoDu
            m5YYHFXsGq8JzuGeAiEAwMTqVJnrOIQ4zKhtcFeWvguBYaNE0aSSzEOiNFixSh4=
            -----END CERTIFICATE-----
            """;

    @TempDir Path directory;
    private TestStores stores;

    @BeforeEach
    void makeAnAuthority() throws Exception {
        stores = new TestStores(directory);
    }

    private static String subject(Path keys, String password) throws TlsException {
        return TlsContext.read(TestStores.options(keys, password))
                .certificates()
                .getFirst()
                .getSubjectX500Principal()
                .getName();
    }

    @Test
    void takesAKeyAndItsCertificatesAsText() throws Exception {
        Path file = stores.write(stores.issue("CN=server", TestStores.NOW));
        assertThat(subject(file, "")).isEqualTo("CN=server");
    }

    /** As cert-manager writes them. */
    @Test
    void findsTheKeyBesideTheCertificate() throws Exception {
        X509Bundle server = stores.issue("CN=server", TestStores.NOW);
        Path file = stores.write("tls.crt", server.getCertificatePathPEM());
        assertThatThrownBy(() -> subject(file, "")).hasMessageContaining("no private key");
        stores.write("tls.key", server.getPrivateKeyPEM());
        assertThat(subject(file, "")).isEqualTo("CN=server");
    }

    @Test
    void takesTheOlderFormsOfKeys() throws Exception {
        Path file = stores.write("server.pem", OLD_KEY + CERTIFICATE);
        assertThat(subject(file, "")).isEqualTo("CN=fixture");

        X509Bundle rsa =
                new CertificateBuilder()
                        .rsa2048()
                        .subject("CN=rsa")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        byte[] modern = rsa.getKeyPair().getPrivate().getEncoded();
        // What stands before it says that it is RSA, and how long it is.
        byte[] old = Arrays.copyOfRange(modern, 26, modern.length);
        String text =
                "-----BEGIN RSA PRIVATE KEY-----\n"
                        + Base64.getMimeEncoder().encodeToString(old)
                        + "\n-----END RSA PRIVATE KEY-----\n";
        file = stores.write("server.pem", rsa.getCertificatePEM() + text);
        assertThat(subject(file, "")).isEqualTo("CN=rsa");
    }

    @Test
    void takesAnEncryptedKeyWithItsPassword() throws Exception {
        Path file = stores.write("server.pem", ENCRYPTED_KEY + CERTIFICATE);
        assertThat(subject(file, "secret")).isEqualTo("CN=fixture");
        assertThatThrownBy(() -> subject(file, "guess"))
                .isInstanceOf(TlsException.class)
                .hasMessageContaining("the password is wrong; correct ssl.keyStore.password");
    }

    @ParameterizedTest
    @CsvSource({
        "PKCS12, keys.p12",
        "JKS, keys.jks",
        "PKCS12, keys",
        "JKS, keys",
        "PKCS12, keys.jks"
    })
    void takesBinaryStoresByNameOrContent(String type, String name) throws Exception {
        Path file = binary(type, name);
        assertThat(subject(file, "secret")).isEqualTo("CN=server");
        assertThatThrownBy(() -> subject(file, "guess"))
                .isInstanceOf(TlsException.class)
                .hasMessageContaining("the password is wrong; correct ssl.keyStore.password");
    }

    private Path binary(String type, String name) throws Exception {
        X509Bundle server = stores.issue("CN=server", TestStores.NOW);
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry(
                "server",
                server.getKeyPair().getPrivate(),
                "secret".toCharArray(),
                server.getCertificatePath());
        Path file = directory.resolve(name);
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "secret".toCharArray());
        }
        return file;
    }

    @Test
    void thePasswordFileWinsOverThePassword() throws Exception {
        StoreOptions options =
                new StoreOptions(
                        "ssl.keyStore.location",
                        binary("PKCS12", "keys.p12"),
                        Optional.empty(),
                        Optional.of(StoreType.PKCS12),
                        "guess",
                        Optional.of(stores.write("password", "secret\n")));
        assertThat(StoreContent.read(options).keys().size()).isEqualTo(1);
    }

    @Test
    void saysWhatIsWrongWithAFile() throws Exception {
        assertThatThrownBy(() -> subject(directory.resolve("none.pem"), ""))
                .hasMessage("ssl.keyStore.location=" + directory + "/none.pem: it does not exist");
        Path folder = Files.createDirectory(directory.resolve("folder.pem"));
        assertThatThrownBy(() -> subject(folder, ""))
                .hasMessageContaining("cannot be read")
                .hasMessageNotContaining("Exception");
        assertThatThrownBy(() -> subject(stores.write("c.pem", CERTIFICATE), ""))
                .hasMessageContaining("it has no private key; add the server's key to it");
        assertThatThrownBy(() -> subject(stores.write("k.pem", OLD_KEY), ""))
                .hasMessageContaining("it has a key without a certificate; put the certificate");
        assertThatThrownBy(() -> subject(stores.write("c.p12", CERTIFICATE), ""))
                .hasMessageContaining("it is a text file, not PKCS12; set ssl.keyStore.type=PEM");
        assertThatThrownBy(() -> subject(stores.write("k.p12", "broken"), ""))
                .hasMessageContaining("it cannot be read: ");
        assertThatThrownBy(() ->
                        subject(
                                stores.write(
                                        "other.pem",
                                        OLD_KEY + stores.authority().getCertificatePEM()),
                                ""))
                .hasMessageContaining("the key does not match the certificate");
    }

    @Test
    void trustsEveryCertificateOfAStore() throws Exception {
        Path file = stores.write("trust.pem", CERTIFICATE + stores.authority().getCertificatePEM());
        assertThat(
                        StoreContent.read(TestStores.store("k", file, ""))
                                .trusted(CertificateUse.CLIENTS))
                .hasSize(2);
        assertThatThrownBy(() ->
                        StoreContent.read(TestStores.store("k", stores.write("e.pem", ""), ""))
                                .trusted(CertificateUse.CLIENTS))
                .hasMessageContaining("it has no certificate; add those of the authorities");
    }
}
