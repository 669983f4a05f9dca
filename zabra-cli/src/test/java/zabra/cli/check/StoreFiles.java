package zabra.cli.check;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import zabra.client.Sockets;

/** Writes key stores and trust stores of many kinds, all for one authority. */
final class StoreFiles {
    /** By algorithm. Generating an RSA key takes longer than most tests. */
    private static final Map<String, KeyPair> KEY_PAIRS = new HashMap<>();

    private final X509Bundle authority;
    private final X509Bundle own;

    StoreFiles() throws Exception {
        authority =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=ca")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        own = certificate().buildIssuedBy(authority);
    }

    private static CertificateBuilder certificate() {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=zk")
                .addSanDnsName("localhost")
                .addSanIpAddress("127.0.0.1");
    }

    /** The sockets of a client that has a certificate of this authority. */
    Sockets client() throws Exception {
        return Sockets.tls(context(true), true);
    }

    SSLContext context(boolean withCertificate) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                withCertificate ? own.toKeyManagerFactory().getKeyManagers() : null,
                authority.toTrustManagerFactory().getTrustManagers(),
                null);
        return context;
    }

    /**
     * Writes a store, and returns its lines for zoo.cfg.
     *
     * @param key such as {@code ssl.keyStore}
     * @param content entries, joined by {@code +}
     * @param password of the file; null for none
     * @param configured the password in zoo.cfg; null for none
     */
    String write(
            Path directory,
            String key,
            String format,
            String content,
            String password,
            String configured)
            throws Exception {
        Path file = directory.resolve(key + "." + format);
        byte[] bytes =
                format.equals("pem") ? pem(content, password) : binary(format, content, password);
        Files.write(file, content.endsWith("cut") ? Arrays.copyOf(bytes, bytes.length / 2) : bytes);
        return key
                + ".location="
                + file
                + "\n"
                + (configured == null ? "" : key + ".password=" + configured + "\n");
    }

    /** Writes a good key store and trust store, and returns their lines. */
    String writeBoth(Path directory, String prefix) throws Exception {
        return write(directory, prefix + "keyStore", "pem", "key", null, null)
                + write(directory, prefix + "trustStore", "pem", "ca", null, null);
    }

    private record Entry(PrivateKey key, X509Certificate certificate) {}

    private Entry entry(String kind) throws Exception {
        PrivateKey key = own.getKeyPair().getPrivate();
        return switch (kind) {
            case "key" -> new Entry(key, own.getCertificate());
            case "ca" -> new Entry(null, authority.getCertificate());
            case "bare" -> new Entry(key, null);
            case "mismatch" -> new Entry(authority.getKeyPair().getPrivate(), own.getCertificate());
            case "expired" -> {
                X509Bundle old =
                        certificate()
                                .notBefore(Instant.EPOCH)
                                .notAfter(Instant.ofEpochSecond(1))
                                .buildIssuedBy(authority);
                yield new Entry(old.getKeyPair().getPrivate(), old.getCertificate());
            }
            case "RSA", "RSASSA-PSS", "Ed25519" -> {
                KeyPair pair = keyPair(kind);
                yield new Entry(
                        pair.getPrivate(),
                        certificate()
                                .publicKey(pair.getPublic())
                                .buildIssuedBy(authority)
                                .getCertificate());
            }
            case "aes", "cut", "nothing" -> new Entry(null, null);
            default -> throw new IllegalArgumentException(kind);
        };
    }

    private static synchronized KeyPair keyPair(String algorithm) throws Exception {
        if (!KEY_PAIRS.containsKey(algorithm)) {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(algorithm.startsWith("RSA") ? 2048 : 255);
            KEY_PAIRS.put(algorithm, generator.generateKeyPair());
        }
        return KEY_PAIRS.get(algorithm);
    }

    private byte[] binary(String format, String content, String password) throws Exception {
        char[] secret = password == null ? null : password.toCharArray();
        KeyStore store = KeyStore.getInstance(format.equals("jks") ? "JKS" : "PKCS12");
        store.load(null, null);
        for (String kind : content.split("\\+", -1)) {
            Entry entry = entry(kind);
            if (kind.equals("aes")) {
                store.setKeyEntry(kind, new SecretKeySpec(new byte[16], "AES"), secret, null);
            } else if (kind.equals("bare")) {
                store.setKeyEntry(kind, encrypt(entry.key(), password), null);
            } else if (entry.key() != null) {
                store.setKeyEntry(
                        kind, entry.key(), secret, new X509Certificate[] {entry.certificate()});
            } else if (entry.certificate() != null) {
                store.setCertificateEntry(kind, entry.certificate());
            }
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, secret);
        return out.toByteArray();
    }

    private byte[] pem(String content, String password) throws Exception {
        StringBuilder text = new StringBuilder();
        for (String kind : content.split("\\+", -1)) {
            Entry entry = entry(kind);
            if (entry.key() != null) {
                text.append(
                        password == null
                                ? block("PRIVATE KEY", entry.key().getEncoded())
                                : block("ENCRYPTED PRIVATE KEY", encrypt(entry.key(), password)));
            }
            if (entry.certificate() != null) {
                text.append(block("CERTIFICATE", entry.certificate().getEncoded()));
            }
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static String block(String kind, byte[] bytes) {
        return "-----BEGIN "
                + kind
                + "-----\n"
                + Base64.getMimeEncoder().encodeToString(bytes)
                + "\n-----END "
                + kind
                + "-----\n";
    }

    private static byte[] encrypt(PrivateKey key, String password) throws Exception {
        String algorithm = "PBEWithSHA1AndDESede";
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.ENCRYPT_MODE,
                SecretKeyFactory.getInstance(algorithm)
                        .generateSecret(new PBEKeySpec(password.toCharArray())));
        return new EncryptedPrivateKeyInfo(cipher.getParameters(), cipher.doFinal(key.getEncoded()))
                .getEncoded();
    }
}
