package zabra.server.capacity;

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

    private CertificateCapacity() {}

    static Usage measure(X509Certificate certificate, Instant now) {
        return measure(
                Certificates.describe(certificate),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                now);
    }

    static Usage measure(String name, Instant start, Instant end, Instant now) {
        long limit = Math.clamp(Duration.between(start, end).toSeconds(), 1, RENEWAL_SECONDS_MAX);
        long used = Math.max(0, limit - Duration.between(now, end).toSeconds());
        return new Usage(CapacityKind.CERTIFICATE, name, used, limit);
    }
}
