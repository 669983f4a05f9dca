package zabra.network.tls;

import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** The certificate that the other side of a connection has proved to be its own. Thread-safe. */
public final class ShownCertificate {
    private final X509Certificate[] chain;
    private final Supplier<TlsContext> port;

    /** The authority of this server's certificate in the handshake. */
    private final X500Principal serversAuthority;

    /** The authorities from which {@link #trusted} follows. */
    private Set<PublicKey> authorities;

    private boolean trusted = true;

    /**
     * @param accepting the context of the handshake
     */
    ShownCertificate(X509Certificate[] chain, TlsContext accepting, Supplier<TlsContext> port) {
        this.chain = chain;
        this.port = port;
        serversAuthority = accepting.ownAuthority();
        authorities = accepting.authorities();
    }

    public X509Certificate certificate() {
        return chain[0];
    }

    /** The certificate of the chain that ends first. The end of a root ends no trust. */
    public X509Certificate firstToEnd() {
        return Stream.concat(
                        Stream.of(chain[0]),
                        Stream.of(chain)
                                .filter(each ->
                                        !each.getIssuerX500Principal()
                                                .equals(each.getSubjectX500Principal())))
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .orElseThrow();
    }

    /**
     * Whether the port still trusts its authority. It checks signatures only after the port has
     * lost an authority.
     */
    public synchronized boolean isTrusted() {
        TlsContext now = port.get();
        if (!now.authorities().equals(authorities)) {
            trusted =
                    (trusted && now.authorities().containsAll(authorities))
                            || now.trustsCaller(chain);
        }
        authorities = now.authorities();
        return trusted;
    }

    /** Whether the other side still has the authority that this server has left. */
    public boolean hasServersOldAuthority() {
        X500Principal theirs = chain[chain.length - 1].getIssuerX500Principal();
        TlsContext now = port.get();
        return now.hasReplaced(theirs)
                || (theirs.equals(serversAuthority) && !theirs.equals(now.ownAuthority()));
    }
}
