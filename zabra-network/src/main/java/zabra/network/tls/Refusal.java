package zabra.network.tls;

import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.security.auth.x500.X500Principal;
import zabra.network.tls.PeerTrust.RefusedCertificateException;
import zabra.network.tls.PeerTrust.WrongNameException;
import zabra.protocol.CertificateHosts;

/**
 * Why a connection was refused before it was one, and what an operator can do about it. The client
 * is told neither.
 *
 * @param kind what lines about the same client are told apart by
 * @param text completes "Refused 10.1.2.3:4711: "
 */
record Refusal(Kind kind, String text) {
    private static final String FOR_BORING_SSL =
            ". BoringSSL takes no P-521, Ed25519 or RSA-PSS key; for such a key, set"
                    + " tls.boringSsl=false";

    enum Kind {
        PLAIN_TEXT,
        NO_CERTIFICATE,
        EXPIRED,
        NOT_YET_VALID,
        UNKNOWN_AUTHORITY,
        WITHDRAWN,
        WRONG_NAME,
        OLD_PROTOCOL,
        NO_COMMON_CIPHERS,
        DOES_NOT_TRUST_US,
        TOO_SLOW,
        TOO_MANY,
        OTHER
    }

    private static final int TEXT_MAX = 200;

    static Refusal plainText(Caller caller) {
        return new Refusal(
                Kind.PLAIN_TEXT,
                "it sent plain text to a TLS port; " + caller.insteadOfPlainText());
    }

    static Refusal tooMany(Caller caller) {
        return new Refusal(
                Kind.TOO_MANY,
                "too many "
                        + caller
                        + "s started a TLS handshake at the same time"
                        + caller.againstTooMany());
    }

    static Refusal authorityRemoved() {
        return new Refusal(
                Kind.UNKNOWN_AUTHORITY,
                "the authority of its certificate was removed during its handshake");
    }

    static Refusal tooSlow(int millis) {
        return new Refusal(
                Kind.TOO_SLOW,
                "it did not finish its TLS handshake in "
                        + millis
                        + " ms; it may be overloaded, or speak another protocol");
    }

    /** Of what the JDK says; empty where the client just went away. */
    static Optional<Refusal> of(Throwable failure, Caller caller) {
        RefusedCertificateException refused = find(failure, RefusedCertificateException.class);
        if (refused != null) {
            return Optional.of(ofCertificate(refused, caller));
        }
        if (failure instanceof ClosedChannelException || !(failure instanceof SSLException)) {
            return Optional.empty();
        }
        StringBuilder messages = new StringBuilder(String.valueOf(failure.getMessage()));
        // The first often only says that something went wrong.
        for (Throwable cause = failure.getCause();
                cause != null && messages.length() < TEXT_MAX;
                cause = cause.getCause()) {
            if (messages.indexOf(String.valueOf(cause.getMessage())) < 0) {
                messages.append(": ").append(cause);
            }
        }
        String message = printable(messages.toString());
        return Optional.of(ofMessage(message, message.toLowerCase(Locale.ROOT), caller));
    }

    /** Neither the JDK nor BoringSSL has types for these. */
    private static Refusal ofMessage(String message, String lower, Caller caller) {
        if (has(lower, "empty client certificate chain", "peer_did_not_return_a_certificate")) {
            return new Refusal(
                    Kind.NO_CERTIFICATE,
                    "it sent no certificate; give the "
                            + caller
                            + " a certificate that is signed by an authority in this server's trust"
                            + " store"
                            + caller.withoutCertificate()
                            + (has(lower, "peer_did_not_return_a_certificate")
                                    ? FOR_BORING_SSL
                                    : ""));
        }
        if (has(lower, "protocol version", "client requested protocol", "unsupported_protocol")) {
            return new Refusal(
                    Kind.OLD_PROTOCOL,
                    "it supports no TLS version that this server allows; update the "
                            + caller
                            + ", or check enabledProtocols ("
                            + message
                            + ")");
        }
        if (has(lower, "no cipher suites in common", "no_shared_cipher")) {
            return new Refusal(
                    Kind.NO_COMMON_CIPHERS,
                    "it supports no cipher suite that this server allows; update the "
                            + caller
                            + ", or check ciphersuites and the type of the server's key");
        }
        if (has(lower, "received fatal alert", "alert received", "_alert_")) {
            return new Refusal(
                    Kind.DOES_NOT_TRUST_US,
                    "it ended the handshake: "
                            + lower.replaceFirst(".*( |_alert_)", "")
                            + "; check that its trust store has the authority of this server's"
                            + " certificate, and that the certificate has the name that the "
                            + caller
                            + " connects to");
        }
        if (has(lower, "illegal server name")) {
            return new Refusal(
                    Kind.OTHER,
                    "it sent a server name (SNI) that Java refuses, such as one with an underscore;"
                            + " let it send no name, or start this server with"
                            + " -Djdk.tls.server.disableExtensions=server_name ("
                            + message
                            + ")");
        }
        return new Refusal(Kind.OTHER, "TLS failed: " + message);
    }

    private static boolean has(String message, String... phrases) {
        return Stream.of(phrases).anyMatch(message::contains);
    }

    private static Refusal ofCertificate(RefusedCertificateException refused, Caller caller) {
        X509Certificate certificate = refused.certificate();
        String its = "its certificate " + name(certificate.getSubjectX500Principal());
        CertPathValidatorException path = find(refused, CertPathValidatorException.class);
        Object reason = path == null ? null : path.getReason();
        if (find(refused, CertificateExpiredException.class) != null
                || reason == BasicReason.EXPIRED) {
            return new Refusal(
                    Kind.EXPIRED,
                    its + " expired on " + Days.date(certificate.getNotAfter()) + "; renew it");
        }
        if (find(refused, CertificateNotYetValidException.class) != null
                || reason == BasicReason.NOT_YET_VALID) {
            return new Refusal(
                    Kind.NOT_YET_VALID,
                    its
                            + " is not valid before "
                            + Days.date(certificate.getNotBefore())
                            + "; check the clocks");
        }
        if (reason == BasicReason.REVOKED) {
            return new Refusal(Kind.WITHDRAWN, its + " was revoked; issue a new one");
        }
        if (reason == BasicReason.UNDETERMINED_REVOCATION_STATUS) {
            return new Refusal(
                    Kind.WITHDRAWN,
                    its
                            + " may have been revoked, and this could not be checked ("
                            + path.getMessage()
                            + "); make sure that this server can reach the revocation address in"
                            + " the certificate");
        }
        WrongNameException name = find(refused, WrongNameException.class);
        if (name != null) {
            return new Refusal(
                    Kind.WRONG_NAME,
                    its
                            + " is for "
                            + printable(CertificateHosts.of(certificate).toString())
                            + ", not for "
                            + name.getMessage()
                            + "; issue one with this name, or set "
                            + caller.nameKey()
                            + "=false");
        }
        return new Refusal(
                Kind.UNKNOWN_AUTHORITY,
                its
                        + " was signed by "
                        + name(certificate.getIssuerX500Principal())
                        + ", which this server does not trust; add that authority to the trust"
                        + " store, or give the "
                        + caller
                        + " a certificate of a trusted authority ("
                        + refused.getMessage()
                        + ")");
    }

    private static String name(X500Principal principal) {
        return printable(principal.getName());
    }

    /** Of a stranger's text as much as a line of a log may have. */
    private static String printable(String text) {
        String line = text.replaceAll("\\p{Cntrl}", "?");
        return line.length() > TEXT_MAX ? line.substring(0, TEXT_MAX) + "…" : line;
    }

    private static <T extends Throwable> T find(Throwable failure, Class<T> type) {
        Throwable at = failure;
        // No chain of causes of the JDK's is nearly as long; one could be a circle.
        for (int i = 0; i < 20 && at != null; i++) {
            if (type.isInstance(at)) {
                return type.cast(at);
            }
            at = at.getCause();
        }
        return null;
    }
}
