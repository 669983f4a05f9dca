package zabra.server.selfcheck.capacity;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import zabra.network.tls.Certificates;

/** Measures how near a certificate is to its expiry. */
final class CertificateCapacity {
    /** Only the end of a long life counts, so the warning comes on the same day as the log's. */
    private static final long RENEWAL_SECONDS_MAX =
            Math.round(
                    Duration.ofDays(Certificates.WARNING_DAYS).toSeconds()
                            / (1 - Usage.WARNING_SHARE));

    private static final Duration SHORT_LIFE = Duration.ofDays(7);

    private CertificateCapacity() {}

    /** A program renews such a certificate, and a connection outlives many of them. */
    static boolean isShortLived(X509Certificate certificate) {
        return Duration.between(
                                certificate.getNotBefore().toInstant(),
                                certificate.getNotAfter().toInstant())
                        .compareTo(SHORT_LIFE)
                <= 0;
    }

    static Usage measure(CapacityKind kind, String name, X509Certificate certificate, Instant now) {
        return measure(
                kind,
                name,
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                now);
    }

    static Usage measure(CapacityKind kind, String name, Instant start, Instant end, Instant now) {
        long limit = renewalSeconds(start, end);
        return new Usage(
                kind, name, Math.max(0, limit - Duration.between(now, end).toSeconds()), limit);
    }

    /** Each handshake shows the name of the authority, so everybody may read that name. */
    static Usage ofSigner(X509Certificate authority, Instant now) {
        return measure(
                        CapacityKind.CERTIFICATE,
                        Certificates.describeSigner(authority),
                        authority,
                        now)
                .namedForAll();
    }

    /** From when on {@link #measure} gives a warning. */
    static Instant warningTime(X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        return end.minusSeconds(
                Math.round(
                        renewalSeconds(certificate.getNotBefore().toInstant(), end)
                                * (1 - Usage.WARNING_SHARE)));
    }

    private static long renewalSeconds(Instant start, Instant end) {
        return Math.clamp(Duration.between(start, end).toSeconds(), 1, RENEWAL_SECONDS_MAX);
    }
}
