package zabra.network.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PublicKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertPathBuilder;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXRevocationChecker;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.protocol.CertificateHosts;

/**
 * Keys, certificates and rules as they were when their files were read. New connections are made
 * with it; those that are there do not need it any more. Thread-safe.
 */
public final class TlsContext {
    private static final Logger LOG = LoggerFactory.getLogger(TlsContext.class);

    /**
     * A client can resume its TLS session for this long, without showing its certificate again. So
     * a revoked certificate works for this long at most.
     */
    static final int RESUMPTION_SECONDS = 600;

    /** Begins the name of each authority that {@code zabra certificates} makes. */
    public static final String GENERATED_AUTHORITY = "CN=Zabra authority ";

    private static final char[] NO_PASSWORD = {};
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";
    private static final String SERVER_USE = "1.3.6.1.5.5.7.3.1";

    private final TlsOptions options;
    private final List<String> cipherSuites;
    private final Direction incoming;
    private final Direction outgoing;
    private final Set<PublicKey> authorities;
    private final List<X509Certificate> signers;

    /** When each trusted authority of {@code zabra certificates} has become valid. */
    private final Map<X500Principal, Instant> generatedAuthorities = new HashMap<>();

    /** Empty if the JDK serves incoming connections. */
    private final Optional<BoringSsl> boringSsl;

    /** The keys and the trust for incoming or for outgoing connections. */
    private record Direction(
            SSLContext context,
            KeyStore keys,
            PeerTrust trust,
            List<X509Certificate> certificates) {
        X509Certificate[] chain() {
            return certificates.toArray(X509Certificate[]::new);
        }
    }

    private TlsContext(
            TlsOptions options, Direction incoming, Direction outgoing, LongSupplier nanos)
            throws TlsException {
        this.options = options;
        this.cipherSuites = cipherSuites(options, incoming.context);
        this.incoming = incoming;
        this.outgoing = outgoing;
        this.authorities =
                Stream.of(incoming.trust.getAcceptedIssuers())
                        .map(X509Certificate::getPublicKey)
                        .collect(Collectors.toUnmodifiableSet());
        for (X509Certificate authority : incoming.trust.getAcceptedIssuers()) {
            X500Principal name = authority.getSubjectX500Principal();
            if (name.getName().startsWith(GENERATED_AUTHORITY)) {
                generatedAuthorities.put(name, authority.getNotBefore().toInstant());
            }
        }
        this.signers =
                Signers.of(
                        certificates(),
                        Stream.of(incoming, outgoing)
                                .flatMap(each -> Stream.of(each.trust.getAcceptedIssuers()))
                                .toList());
        this.boringSsl =
                options.provider() == TlsOptions.Provider.BORING_SSL
                        ? boringSsl(options, incoming, nanos)
                        : Optional.empty();
    }

    private static Optional<BoringSsl> boringSsl(
            TlsOptions options, Direction incoming, LongSupplier nanos) {
        try {
            return Optional.of(BoringSsl.of(options, incoming.keys, incoming.trust, nanos));
        } catch (BoringSsl.UnusableException e) {
            LOG.warn(
                    "The client ports use the TLS of the JDK instead of BoringSSL, because {}",
                    e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Reads the files and checks what they hold.
     *
     * @throws TlsException says what is wrong with them
     */
    public static TlsContext read(TlsOptions options) throws TlsException {
        return of(options, TlsFiles.read(options));
    }

    static TlsContext of(TlsOptions options, TlsFiles files) throws TlsException {
        return of(options, files, System::nanoTime);
    }

    static TlsContext of(TlsOptions options, TlsFiles files, LongSupplier nanos)
            throws TlsException {
        Direction incoming = direction(options, files.incoming(), CertificateUse.CLIENTS);
        boolean same =
                files.outgoing().isSameAs(files.incoming())
                        && files.incoming().trusted().filter(StoreContent::hasUses).isEmpty();
        return new TlsContext(
                options,
                incoming,
                same ? incoming : direction(options, files.outgoing(), CertificateUse.SERVERS),
                nanos);
    }

    private static Direction direction(
            TlsOptions options, TlsFiles.Stores files, CertificateUse use) throws TlsException {
        KeyStore keys = files.keys().keys();
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            PeerTrust trust =
                    new PeerTrust(
                            trust(files.trusted(), use, options.revocation()), options.names());
            KeyStore unlocked = forHandshakes(keys, files.keys().password());
            context.init(keyManagers(unlocked), new TrustManager[] {trust}, null);
            context.getServerSessionContext().setSessionTimeout(RESUMPTION_SECONDS);
            context.getClientSessionContext().setSessionTimeout(RESUMPTION_SECONDS);
            return new Direction(context, unlocked, trust, certificates(keys));
        } catch (GeneralSecurityException e) {
            throw new TlsException(options.keys() + ": TLS cannot be set up with it: " + e, e);
        }
    }

    /**
     * For a client without a certificate.
     *
     * @param trusted whom to believe; empty for the authorities that this Java believes
     * @throws TlsException says what is wrong with the file
     */
    public static SSLContext anonymous(Optional<StoreOptions> trusted) throws TlsException {
        try {
            Optional<StoreContent> content =
                    trusted.isEmpty()
                            ? Optional.empty()
                            : Optional.of(StoreContent.read(trusted.get()));
            TrustManager trust =
                    trust(content, CertificateUse.SERVERS, TlsOptions.Revocation.UNCHECKED);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new TlsException("TLS cannot be set up: " + e, e);
        }
    }

    private static KeyManager[] keyManagers(KeyStore keys) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(keys, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    /**
     * Copies the keys into a store in memory that is cheap to read. The JDK reads the key again for
     * each handshake. From a PKCS12 store that takes longer than the handshake itself, because it
     * derives a key from the password each time.
     */
    private static KeyStore forHandshakes(KeyStore keys, char[] password)
            throws GeneralSecurityException {
        KeyStore copy = emptyStore("JKS");
        for (String alias : Collections.list(keys.aliases())) {
            try {
                Certificate[] chain = keys.getCertificateChain(alias);
                copy.setKeyEntry(alias, keys.getKey(alias, password), NO_PASSWORD, chain);
            } catch (UnrecoverableKeyException e) {
                LOG.warn("The key {} has another password than its store, and is not used", alias);
            }
        }
        return copy;
    }

    private static X509ExtendedTrustManager trust(
            Optional<StoreContent> trusted, CertificateUse use, TlsOptions.Revocation revocation)
            throws TlsException, GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        KeyStore authorities = trusted.isEmpty() ? null : store(trusted.get().trusted(use));
        if (authorities != null && authorities.size() == 0) {
            return new NoTrust();
        }
        factory.init(authorities);
        if (revocation != TlsOptions.Revocation.UNCHECKED) {
            X509ExtendedTrustManager plain =
                    (X509ExtendedTrustManager) factory.getTrustManagers()[0];
            factory.init(
                    new CertPathTrustManagerParameters(
                            revocable(List.of(plain.getAcceptedIssuers()), revocation)));
        }
        X509ExtendedTrustManager jdk = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        RejectingTrust.Marks marks =
                trusted.isEmpty() ? RejectingTrust.Marks.NONE : trusted.get().marks(use);
        return marks.rejected().isEmpty() ? jdk : new RejectingTrust(jdk, marks);
    }

    private static KeyStore emptyStore(String type) throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        try {
            store.load(null, null);
        } catch (IOException e) {
            throw new KeyStoreException("an empty store cannot be made", e);
        }
        return store;
    }

    private static KeyStore store(List<X509Certificate> trusted) throws GeneralSecurityException {
        KeyStore store = emptyStore("PKCS12");
        for (X509Certificate certificate : trusted) {
            store.setCertificateEntry("trusted " + store.size(), certificate);
        }
        return store;
    }

    private static PKIXBuilderParameters revocable(
            List<X509Certificate> trusted, TlsOptions.Revocation revocation)
            throws GeneralSecurityException {
        Set<TrustAnchor> anchors = new HashSet<>();
        trusted.forEach(certificate -> anchors.add(new TrustAnchor(certificate, null)));
        PKIXBuilderParameters parameters =
                new PKIXBuilderParameters(anchors, new X509CertSelector());
        PKIXRevocationChecker checker =
                (PKIXRevocationChecker) CertPathBuilder.getInstance("PKIX").getRevocationChecker();
        if (revocation == TlsOptions.Revocation.LIST) {
            checker.setOptions(
                    EnumSet.of(
                            PKIXRevocationChecker.Option.PREFER_CRLS,
                            PKIXRevocationChecker.Option.NO_FALLBACK));
        }
        parameters.addCertPathChecker(checker);
        return parameters;
    }

    /** Those of the list that this Java has: lists outlive versions of Java. */
    private static List<String> cipherSuites(TlsOptions options, SSLContext context)
            throws TlsException {
        List<String> all = List.of(context.getSupportedSSLParameters().getCipherSuites());
        List<String> known = options.cipherSuites().stream().filter(all::contains).toList();
        if (known.size() == options.cipherSuites().size()) {
            return known;
        }
        if (known.isEmpty()) {
            throw new TlsException(
                    "ciphersuites: this Java has none of "
                            + options.cipherSuites()
                            + "; remove the key to use Java's defaults");
        }
        List<String> others = new ArrayList<>(options.cipherSuites());
        others.removeAll(known);
        LOG.warn("ciphersuites: this Java does not have {}; using the others in the list", others);
        return known;
    }

    private static List<X509Certificate> certificates(KeyStore keys) throws KeyStoreException {
        List<X509Certificate> all = new ArrayList<>();
        for (String alias : Collections.list(keys.aliases())) {
            if (keys.isKeyEntry(alias)) {
                for (Certificate certificate : keys.getCertificateChain(alias)) {
                    all.add((X509Certificate) certificate);
                }
            }
        }
        return all;
    }

    /** The server's certificates, each before those that vouch for it. */
    public List<X509Certificate> certificates() {
        return Stream.concat(incoming.certificates.stream(), outgoing.certificates.stream())
                .distinct()
                .toList();
    }

    /**
     * The trusted authorities above the {@link #certificates}. Java ignores the end of a trusted
     * authority, but OpenSSL then refuses each certificate below it.
     */
    public List<X509Certificate> signers() {
        return signers;
    }

    /**
     * Also accepts callers whose certificates name these hosts, because members may have been added
     * since the start.
     */
    public TlsContext acceptMembers(Collection<String> hosts) {
        incoming.trust.setMembers(hosts);
        return this;
    }

    /** Uses and fills these names, where the {@link NameRules} allow that. */
    public TlsContext acceptNames(MemberNames shown) {
        incoming.trust.acceptNames(shown, callerCertificate());
        outgoing.trust.acceptNames(shown, callerCertificate());
        return this;
    }

    /** The keys of the authorities whose callers are accepted. */
    public Set<PublicKey> authorities() {
        return authorities;
    }

    boolean trustsCaller(X509Certificate[] chain) {
        try {
            incoming.trust.checkClientTrusted(chain, "UNKNOWN");
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    /** The authority above the certificate that callers see. */
    X500Principal ownAuthority() {
        return incoming.certificates.getLast().getIssuerX500Principal();
    }

    /**
     * Whether {@code zabra certificates} has made this trusted authority, and later the server's.
     * Other authorities may stay side by side for ever, such as one for clients and one for
     * servers.
     */
    boolean hasReplaced(X500Principal authority) {
        Instant theirs = generatedAuthorities.get(authority);
        Instant own = generatedAuthorities.get(ownAuthority());
        return theirs != null && own != null && own.isAfter(theirs);
    }

    /** The certificate that this server shows when it connects. */
    X509Certificate callerCertificate() {
        return outgoing.certificates.getFirst();
    }

    /** Whether BoringSSL serves incoming connections. */
    public boolean usesBoringSsl() {
        return boringSsl.isPresent();
    }

    /** The server's keys, with trust in only its own certificates. It asks no other machine. */
    SSLContext trustingItself() throws TlsException {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store(incoming.certificates));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(incoming.keys), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new TlsException("TLS cannot be set up: " + e, e);
        }
    }

    /** Keys and authorities alone, for a client that decides the rest. */
    public SSLContext context() {
        return outgoing.context;
    }

    /**
     * This server's side of a connection that it made.
     *
     * @param host the other server's name or address
     */
    SSLEngine clientEngine(String host, int port) {
        SSLEngine engine = outgoing.context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(parameters(engine.getSSLParameters()));
        return engine;
    }

    /**
     * What others will find wrong with this server's certificate, in sentences.
     *
     * @param hosts by which they connect to this server
     */
    public List<String> faults(Collection<String> hosts) {
        return Stream.concat(nameFaults(hosts).stream(), trustFault().stream()).toList();
    }

    /** The {@link #faults} of the names in the certificate. */
    public List<String> nameFaults(Collection<String> hosts) {
        X509Certificate own = incoming.certificates.getFirst();
        return hosts.stream()
                .filter(host -> !CertificateNames.hasHostOrAddress(own, host))
                .map(host ->
                        ownCertificate()
                                + " is for "
                                + CertificateHosts.of(own)
                                + ", not for "
                                + host
                                + ", the name that others use to connect to this server")
                .toList();
    }

    /** Why servers with the same trust store would refuse this one; empty if they would not. */
    public Optional<String> trustFault() {
        try {
            outgoing.trust.checkServerTrusted(incoming.chain(), "UNKNOWN");
            return clientFault();
        } catch (CertificateException e) {
            return Optional.of(
                    ownCertificate()
                            + " is not trusted by this server's own trust store, and servers with"
                            + " the same trust store will reject it: "
                            + e.getMessage());
        }
    }

    /** Why a client that can connect with the earlier files may fail with these; empty if none. */
    public Optional<String> stricterThan(TlsContext earlier) {
        if (!incoming.certificates.equals(earlier.incoming.certificates) && !isRenewalOf(earlier)) {
            return Optional.of(
                    "its clients may not accept its certificate, which has another authority or"
                        + " kind of key, a shorter chain, fewer names or uses, or is not valid");
        }
        if (options.clientAuth() != ClientAuth.NONE
                && !authorities.containsAll(earlier.authorities)) {
            return Optional.of("it would trust fewer authorities");
        }
        boolean takesAllSuites =
                cipherSuites.equals(earlier.cipherSuites)
                        || (!earlier.cipherSuites.isEmpty()
                                && suites().containsAll(earlier.cipherSuites));
        if (!options.protocols().containsAll(earlier.options.protocols()) || !takesAllSuites) {
            return Optional.of("it would allow fewer TLS versions or cipher suites");
        }
        // A client whose certificate is no longer asked for loses its identity.
        boolean asksAlike =
                options.clientAuth() == earlier.options.clientAuth()
                        || (options.clientAuth() == ClientAuth.WANT
                                && earlier.options.clientAuth() == ClientAuth.NEED);
        boolean checksMore =
                (options.names().callers() && !earlier.options.names().callers())
                        || (options.revocation() != earlier.options.revocation()
                                && options.revocation() != TlsOptions.Revocation.UNCHECKED);
        return Optional.of("it would check the certificates of its clients in another way")
                .filter(_ -> !asksAlike || checksMore);
    }

    private List<String> suites() {
        return cipherSuites.isEmpty()
                ? List.of(incoming.context.getDefaultSSLParameters().getCipherSuites())
                : cipherSuites;
    }

    /**
     * Whether a client that trusts the earlier certificate by its authority trusts this one. Two
     * authorities may have one name, so their identifiers must agree, too.
     */
    private boolean isRenewalOf(TlsContext earlier) {
        X509Certificate own = incoming.certificates.getFirst();
        X509Certificate old = earlier.incoming.certificates.getFirst();
        try {
            for (X509Certificate each : incoming.certificates) {
                each.checkValidity();
            }
            List<String> uses = own.getExtendedKeyUsage();
            if (uses != null && !uses.contains(SERVER_USE)) {
                return false;
            }
        } catch (CertificateException e) {
            return false;
        }
        return own.getPublicKey().getAlgorithm().equals(old.getPublicKey().getAlgorithm())
                && own.getIssuerX500Principal().equals(old.getIssuerX500Principal())
                && !own.getIssuerX500Principal().equals(own.getSubjectX500Principal())
                && Arrays.equals(
                        own.getExtensionValue(AUTHORITY_KEY_ID),
                        old.getExtensionValue(AUTHORITY_KEY_ID))
                && incoming.certificates.size() >= earlier.incoming.certificates.size()
                && CertificateHosts.of(own).containsAll(CertificateHosts.of(old));
    }

    private String ownCertificate() {
        return options.keys()
                + ": the certificate "
                + incoming.certificates.getFirst().getSubjectX500Principal().getName();
    }

    /**
     * Begins a handshake in memory. It fails if versions, cipher suites and key do not fit
     * together.
     */
    public void tryHandshake() throws TlsException {
        SSLEngine server = jdkServerEngine("localhost", 0);
        int size = server.getSession().getPacketBufferSize();
        ByteBuffer hello = ByteBuffer.allocate(size);
        try {
            clientEngine("localhost", 0).wrap(ByteBuffer.allocate(0), hello);
            server.unwrap(hello.flip(), ByteBuffer.allocate(size));
            for (Runnable task = server.getDelegatedTask();
                    task != null;
                    task = server.getDelegatedTask()) {
                task.run();
            }
            server.wrap(ByteBuffer.allocate(0), ByteBuffer.allocate(size));
        } catch (SSLException e) {
            throw new TlsException(
                    options.keys()
                            + ": nobody can connect with this key and the configured TLS versions"
                            + " and cipher suites: "
                            + e.getMessage(),
                    e);
        }
    }

    private Optional<String> clientFault() {
        try {
            if (options.clientAuth() == ClientAuth.NEED) {
                incoming.trust.checkClientTrusted(outgoing.chain(), "UNKNOWN");
            }
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of(
                    options.clientKeys().orElse(options.keys())
                            + ": servers with the same trust store will reject this certificate"
                            + " when this server connects to them: "
                            + e.getMessage());
        }
    }

    /** What may be spoken; {@code all} with less. */
    SSLParameters parameters(SSLParameters all) {
        all.setProtocols(options.protocols().toArray(String[]::new));
        if (!cipherSuites.isEmpty()) {
            all.setCipherSuites(cipherSuites.toArray(String[]::new));
        }
        return all;
    }

    /**
     * The server's side of one connection.
     *
     * @param address of who connects, without its port
     */
    SSLEngine serverEngine(String address, int port) {
        return boringSsl.isPresent()
                ? boringSsl.get().serverEngine(address, port)
                : jdkServerEngine(address, port);
    }

    private SSLEngine jdkServerEngine(String address, int port) {
        SSLEngine engine = incoming.context.createSSLEngine(address, port);
        engine.setUseClientMode(false);
        SSLParameters parameters = parameters(engine.getSSLParameters());
        parameters.setUseCipherSuitesOrder(true);
        switch (options.clientAuth()) {
            case NONE -> {}
            case WANT -> parameters.setWantClientAuth(true);
            case NEED -> parameters.setNeedClientAuth(true);
        }
        engine.setSSLParameters(parameters);
        return engine;
    }
}
