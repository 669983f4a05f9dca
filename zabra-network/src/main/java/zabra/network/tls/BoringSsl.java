package zabra.network.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.OpenSslSessionTicketKey;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.lang.ref.Cleaner;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The server's side of TLS by BoringSSL, which needs less CPU time than the JDK. The JDK still
 * checks the certificates of clients. Thread-safe.
 */
final class BoringSsl {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final Set<String> KEY_TYPES = Set.of("RSA", "EC");

    private final SslContext context;
    private final LongSupplier nanos;
    private final SecureRandom random = new SecureRandom();
    private long ticketKeyNanos;

    /** BoringSSL cannot serve a port as it is configured. The message says why. */
    static final class UnusableException extends Exception {
        private static final long serialVersionUID = 1;

        private UnusableException(String reason) {
            super(reason);
        }
    }

    private BoringSsl(SslContext context, LongSupplier nanos) {
        this.context = context;
        this.nanos = nanos;
        replaceTicketKey();
        // Each engine has its own reference, so open connections outlive a renewed certificate.
        CLEANER.register(this, () -> ReferenceCountUtil.release(context));
    }

    /**
     * @param keys a store whose keys have an empty password
     * @param nanos a monotonic clock
     */
    static BoringSsl of(TlsOptions options, KeyStore keys, PeerTrust trust, LongSupplier nanos)
            throws UnusableException {
        if (!options.cipherSuites().isEmpty()) {
            throw new UnusableException("it cannot apply ssl.ciphersuites to TLS 1.3");
        }
        if (!OpenSsl.isAvailable()) {
            throw new UnusableException(
                    "this installation has no netty-tcnative that runs on this machine");
        }
        try {
            SslContext context =
                    withKey(keys)
                            .sslProvider(SslProvider.OPENSSL_REFCNT)
                            .trustManager(trust)
                            .clientAuth(clientAuth(options))
                            .protocols(options.protocols())
                            .ciphers(cipherSuites())
                            .sessionTimeout(TlsContext.RESUMPTION_SECONDS)
                            .build();
            return new BoringSsl(context, nanos);
        } catch (GeneralSecurityException | SSLException e) {
            throw new UnusableException(e.toString());
        }
    }

    private static SslContextBuilder withKey(KeyStore keys)
            throws UnusableException, GeneralSecurityException {
        List<String> aliases = Collections.list(keys.aliases());
        if (aliases.size() != 1) {
            throw new UnusableException("the key store has several keys");
        }
        PrivateKey key = (PrivateKey) keys.getKey(aliases.getFirst(), new char[0]);
        if (!KEY_TYPES.contains(key.getAlgorithm())) {
            throw new UnusableException("it does not support keys of type " + key.getAlgorithm());
        }
        Certificate[] chain = keys.getCertificateChain(aliases.getFirst());
        return SslContextBuilder.forServer(
                key, Arrays.copyOf(chain, chain.length, X509Certificate[].class));
    }

    private static ClientAuth clientAuth(TlsOptions options) {
        return switch (options.clientAuth()) {
            case NONE -> ClientAuth.NONE;
            case WANT -> ClientAuth.OPTIONAL;
            case NEED -> ClientAuth.REQUIRE;
        };
    }

    /** Netty's own list has suites that the JDK has disabled. */
    private static List<String> cipherSuites() throws GeneralSecurityException {
        return Arrays.stream(SSLContext.getDefault().getDefaultSSLParameters().getCipherSuites())
                .filter(OpenSsl::isCipherSuiteAvailable)
                .toList();
    }

    /** The caller must release the engine. Netty's SslHandler does. */
    synchronized SSLEngine serverEngine(String address, int port) {
        if (nanos.getAsLong() - ticketKeyNanos
                >= TimeUnit.SECONDS.toNanos(TlsContext.RESUMPTION_SECONDS)) {
            replaceTicketKey();
        }
        return context.newEngine(ByteBufAllocator.DEFAULT, address, port);
    }

    /** With one key, BoringSSL would resume a session of TLS 1.3 for days. */
    private void replaceTicketKey() {
        ticketKeyNanos = nanos.getAsLong();
        ((OpenSslSessionContext) context.sessionContext())
                .setTicketKeys(
                        new OpenSslSessionTicketKey(
                                randomBytes(OpenSslSessionTicketKey.NAME_SIZE),
                                randomBytes(OpenSslSessionTicketKey.HMAC_KEY_SIZE),
                                randomBytes(OpenSslSessionTicketKey.AES_KEY_SIZE)));
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
