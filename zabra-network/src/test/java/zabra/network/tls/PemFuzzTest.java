package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.PBEParameterSpec;
import org.junit.jupiter.api.Test;

/**
 * The fuzzer's target for PEM files. A file gives keys and certificates, or a {@link TlsException}.
 *
 * <p>The first byte of an input selects one of {@link #KINDS}. For the empty kind the rest is the
 * file. Otherwise it is the content of one block, which the target encodes in Base64.
 */
public final class PemFuzzTest {
    private static final List<String> KINDS =
            List.of(
                    "",
                    "CERTIFICATE",
                    "PRIVATE KEY",
                    "RSA PRIVATE KEY",
                    "EC PRIVATE KEY",
                    "ENCRYPTED PRIVATE KEY");
    private static final String PASSWORD = "password";

    /** The fuzzer's JVM has a temporary directory of its own. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (input.length == 0) {
            return;
        }
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "store.pem");
        // Some file systems sync a file that is overwritten.
        Files.deleteIfExists(file);
        Files.write(file, pem(input));
        try {
            StoreContent content = StoreContent.read(TestStores.store("store", file, PASSWORD));
            content.trusted(CertificateUse.CLIENTS);
            content.keys();
        } catch (TlsException e) {
            assertThat(e.getMessage()).startsWith("store=").doesNotEndWith("null");
        }
    }

    @Test
    void bytesInNoEncodingGetAMessage() throws IOException {
        fuzzerTestOneInput(new byte[] {0x30, 0, 0, 1, 0, 0, 0, 0});
    }

    @Test
    void everySeedIsRead() throws Exception {
        for (byte[] seed : seeds()) {
            PemFile file = PemFile.read(pem(seed), PASSWORD.toCharArray());
            assertThat(file.keys().size() + file.certificates().size()).isPositive();
        }
    }

    private static byte[] pem(byte[] input) {
        String kind = KINDS.get(Math.floorMod(input[0], KINDS.size()));
        byte[] rest = Arrays.copyOfRange(input, 1, input.length);
        return kind.isEmpty()
                ? rest
                : "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                        .formatted(kind, Base64.getMimeEncoder().encodeToString(rest), kind)
                        .getBytes(StandardCharsets.US_ASCII);
    }

    public static List<byte[]> seeds() throws Exception {
        X509Bundle bundle =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=a")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        byte[] key = bundle.getKeyPair().getPrivate().getEncoded();
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(512);
        byte[] rsa = generator.generateKeyPair().getPrivate().getEncoded();
        return List.of(
                seed(
                        "",
                        (bundle.getPrivateKeyPEM() + bundle.getCertificatePEM())
                                .getBytes(StandardCharsets.US_ASCII)),
                seed("CERTIFICATE", bundle.getCertificate().getEncoded()),
                seed("PRIVATE KEY", key),
                // PKCS #8 is 26 bytes and then PKCS #1.
                seed("RSA PRIVATE KEY", Arrays.copyOfRange(rsa, 26, rsa.length)),
                seed(
                        "EC PRIVATE KEY",
                        HexFormat.of()
                                .parseHex(
                                        "30310201010420"
                                                + "11".repeat(32)
                                                + "a00a06082a8648ce3d030107")),
                seed("ENCRYPTED PRIVATE KEY", encrypted(key)));
    }

    private static byte[] encrypted(byte[] key) throws Exception {
        // JDK 27 names SHA-1 in the parameters that it encodes below, whatever they were.
        String algorithm = "PBEWithHmacSHA1AndAES_128";
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.ENCRYPT_MODE,
                SecretKeyFactory.getInstance(algorithm)
                        .generateSecret(new PBEKeySpec(PASSWORD.toCharArray())),
                new PBEParameterSpec(new byte[8], 1));
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("PBES2");
        parameters.init(cipher.getParameters().getEncoded());
        return new EncryptedPrivateKeyInfo(parameters, cipher.doFinal(key)).getEncoded();
    }

    private static byte[] seed(String kind, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length)
                .put((byte) KINDS.indexOf(kind))
                .put(rest)
                .array();
    }
}
