package zabra.network.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import zabra.json.EditedLines;

/**
 * What a store's file held at one moment, and the password that belonged to it: both are renewed,
 * and only together they make sense.
 */
final class StoreContent {
    private static final String BARE_KEY =
            "it has a key without a certificate; put the certificate into the same file";

    private static final int WARNINGS_MAX = 8;

    private final StoreOptions options;
    private final byte[] bytes;

    /** The file with the key; no bytes unless the key has a file of its own. */
    private final byte[] keyBytes;

    private final char[] password;

    private StoreContent(StoreOptions options, byte[] bytes, byte[] keyBytes, char[] password) {
        this.options = options;
        this.bytes = bytes;
        this.keyBytes = keyBytes;
        this.password = password;
    }

    static StoreContent read(StoreOptions options) throws TlsException {
        String password = options.password();
        if (options.passwordFile().isPresent()) {
            Path file = options.passwordFile().get();
            byte[] text = read(options, file, "its password file " + file);
            try {
                password = EditedLines.text(text).lines().findFirst().orElse("");
            } catch (CharacterCodingException e) {
                throw new TlsException(
                        options + ": its password file " + file + " is not UTF-8 text", e);
            }
        }
        return new StoreContent(
                options, read(options, options.file(), "it"), new byte[0], password.toCharArray());
    }

    /**
     * The same of a server's own certificate, whose key may stay in a text file beside it: {@code
     * tls.key} beside {@code tls.crt}.
     */
    static StoreContent readWithKey(StoreOptions options) throws TlsException {
        StoreContent content = read(options);
        Path key = keyFile(options);
        if (!StoreType.isPem(content.bytes)
                || content.blocks(_ -> {}).stream().anyMatch(PemFile::isKey)
                || (options.keyFile().isEmpty() && !Files.exists(key))) {
            return content;
        }
        return new StoreContent(
                options, content.bytes, read(options, key, "its key " + key), content.password);
    }

    private static Path keyFile(StoreOptions options) {
        String name = options.file().getFileName().toString().replaceFirst("(\\.[^.]*)?$", ".key");
        return options.keyFile().orElseGet(() -> options.file().resolveSibling(name));
    }

    private List<PemBlock> blocks(Consumer<String> warnings) {
        List<PemBlock> all = new ArrayList<>(PemBlock.in(bytes, warnings));
        all.addAll(
                PemBlock.in(
                        keyBytes, text -> warnings.accept("in " + keyFile(options) + ", " + text)));
        return all;
    }

    /** Names each block of a text file that does not count, and is no plain comment. */
    List<String> warnings() {
        List<String> all = new ArrayList<>();
        blocks(text -> all.add(options.file() + ": " + text));
        return all.stream().limit(WARNINGS_MAX).toList();
    }

    /**
     * The failure of a store that lacks something. A block that does not count may be the cause.
     */
    private TlsException lacks(String what) {
        List<String> causes = new ArrayList<>();
        blocks(causes::add);
        return wrong(causes.isEmpty() ? what : causes.getFirst() + ". So " + what);
    }

    private static byte[] read(StoreOptions options, Path file, String what) throws TlsException {
        try {
            byte[] bytes = Files.readAllBytes(file);
            if (EditedLines.asciiText(bytes).contains("-----BEGIN ")) {
                EditedLines.refuseWide(bytes);
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new TlsException(options + ": " + what + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new TlsException(options + ": " + what + " cannot be read: permission denied", e);
        } catch (CharacterCodingException e) {
            throw new TlsException(options + ": " + what + " is neither text nor a key store", e);
        } catch (IOException e) {
            throw new TlsException(options + ": " + what + " cannot be read: " + e.getMessage(), e);
        }
    }

    boolean isSameAs(StoreContent other) {
        return Arrays.equals(bytes, other.bytes)
                && Arrays.equals(keyBytes, other.keyBytes)
                && Arrays.equals(password, other.password);
    }

    char[] password() {
        return password;
    }

    TlsException wrong(String what) {
        return new TlsException(options + ": " + what);
    }

    /** The server's own: at least one key with the certificates that belong to it. */
    KeyStore keys() throws TlsException {
        KeyStore store = store(this::keysOfPem);
        boolean bareKey = false;
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.getCertificateChain(alias) == null) {
                    // TLS has no use for secret keys, or for keys without a certificate.
                    bareKey |= store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class);
                    store.deleteEntry(alias);
                }
            }
            if (store.size() > 0) {
                return checked(store, store.aliases().nextElement());
            }
        } catch (GeneralSecurityException | RuntimeException e) {
            throw broken(e);
        }
        if (bareKey) {
            throw wrong(BARE_KEY);
        }
        throw lacks(
                "it has no private key; add the server's key to it, or put the key beside it, into"
                        + " a file whose name ends with .key");
    }

    /** A store whose key can be read and belongs to its certificate. */
    private KeyStore checked(KeyStore store, String alias)
            throws GeneralSecurityException, TlsException {
        if (!(store.getKey(alias, password) instanceof PrivateKey key)
                || !PrivateKeys.belongs(key, store.getCertificate(alias))) {
            throw wrong(
                    "the key does not match the certificate; use the key for which the certificate"
                            + " was issued");
        }
        return store;
    }

    /** Whether {@link #trusted} may depend on the use. */
    boolean hasUses() {
        return blocks(_ -> {}).stream().anyMatch(PemFile::hasUses);
    }

    /** The trusted certificates for this use. Fails if neither use has a certificate. */
    List<X509Certificate> trusted(CertificateUse use) throws TlsException {
        List<X509Certificate> all = certificates(use);
        if (all.isEmpty() && certificates(use.other()).isEmpty()) {
            throw lacks("it has no certificate; add those of the authorities to trust");
        }
        return all;
    }

    /** The certificates that a PEM file rejects or trusts by name for this use. */
    RejectingTrust.Marks marks(CertificateUse use) throws TlsException {
        try {
            return hasUses() ? PemFile.read(bytes, null).marksFor(use) : RejectingTrust.Marks.NONE;
        } catch (IOException | GeneralSecurityException e) {
            throw broken(e);
        }
    }

    private List<X509Certificate> certificates(CertificateUse use) throws TlsException {
        List<X509Certificate> all = new ArrayList<>();
        try {
            KeyStore store = store(empty -> trustedOfPem(empty, use));
            for (String alias : Collections.list(store.aliases())) {
                // The JDK also trusts certificates for which the store has a key.
                if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                    all.add(certificate);
                }
            }
        } catch (KeyStoreException e) {
            throw broken(e);
        }
        return all;
    }

    private interface PemEntries {
        void addTo(KeyStore empty) throws IOException, GeneralSecurityException;
    }

    private KeyStore store(PemEntries ofText) throws TlsException {
        StoreType type = options.type().orElseGet(() -> StoreType.of(options.file(), bytes));
        try {
            return type == StoreType.PEM ? ofPem(ofText) : ofBinary(type);
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // The JDK's parsers also throw unchecked exceptions for damaged files.

            throw e instanceof TlsException said ? said : broken(e);
        }
    }

    private KeyStore ofBinary(StoreType type) throws IOException, GeneralSecurityException {
        if (StoreType.isPem(bytes)) {
            throw wrong("it is a text file, not " + type + "; set " + typeKey() + "=PEM");
        }
        KeyStore store;
        try {
            store = KeyStore.getInstance(type.name());
        } catch (KeyStoreException e) {
            throw new TlsException(
                    options
                            + ": this Java has no provider for "
                            + type
                            + "; convert the store to PKCS12",
                    e);
        }
        try {
            store.load(new ByteArrayInputStream(bytes), password);
        } catch (IOException e) {
            if (password.length > 0) {
                throw e;
            }
            // Certificates that are not encrypted can be read without the store's password.
            store.load(new ByteArrayInputStream(bytes), null);
            if (!hasCertificate(store)) {
                throw e;
            }
        }
        return store;
    }

    private static boolean hasCertificate(KeyStore store) throws KeyStoreException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) != null) {
                return true;
            }
        }
        return false;
    }

    private static KeyStore ofPem(PemEntries entries) throws IOException, GeneralSecurityException {
        // The store stays in memory. PKCS12 would derive a key from the password for each access.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        entries.addTo(store);
        return store;
    }

    private void keysOfPem(KeyStore store) throws IOException, GeneralSecurityException {
        PemFile pem = PemFile.of(blocks(_ -> {}), password);
        if (!pem.keys().isEmpty()) {
            PrivateKey key = pem.keys().getFirst();
            List<X509Certificate> chain = chain(key, pem.certificates());
            store.setKeyEntry("key", key, password, chain.toArray(Certificate[]::new));
        }
    }

    private void trustedOfPem(KeyStore store, CertificateUse use)
            throws IOException, GeneralSecurityException {
        for (X509Certificate certificate : PemFile.read(bytes, null).certificatesFor(use)) {
            store.setCertificateEntry("certificate " + store.size(), certificate);
        }
    }

    /** The server's own certificate, then who signed each. Others in the file are left out. */
    private List<X509Certificate> chain(PrivateKey key, List<X509Certificate> certificates)
            throws GeneralSecurityException, TlsException {
        if (certificates.isEmpty()) {
            throw lacks(BARE_KEY);
        }
        X509Certificate own = certificates.getFirst();
        for (X509Certificate one : certificates) {
            if (PrivateKeys.belongs(key, one)) {
                own = one;
            }
        }
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        for (X509Certificate next : certificates) {
            if (!chain.contains(next)
                    && next.getSubjectX500Principal()
                            .equals(chain.getLast().getIssuerX500Principal())) {
                chain.add(next);
            }
        }
        return chain;
    }

    private String typeKey() {
        return options.key().replace(".location", ".type");
    }

    private TlsException broken(Exception e) {
        boolean password =
                e instanceof UnrecoverableKeyException
                        || e.getCause() instanceof UnrecoverableKeyException;
        return new TlsException(
                options
                        + ": "
                        + (password
                                ? "the password is wrong; " + options.passwordAdvice()
                                : "it cannot be read: "
                                        + Objects.requireNonNullElse(
                                                e.getMessage(), "it is cut short or damaged")),
                e);
    }
}
