package zabra.server.config;

import java.util.Optional;
import zabra.network.http.HttpPortOptions;
import zabra.network.tls.PortMode;
import zabra.network.tls.TlsOptions;

/**
 * The settings of the admin server.
 *
 * @param port where it listens; off if {@code admin.enableServer=false}
 * @param mode plain text, TLS or both
 * @param tls empty without TLS
 * @param url the path prefix, {@code /commands} by default
 * @param snapshots whether a snapshot may be asked for ({@code admin.snapshot.enabled})
 * @param restores whether one may be restored ({@code admin.restore.enabled})
 * @param intervalMillis between two snapshots, and between two restores
 * @param forwarded whether to trust {@code X-Forwarded-For} ({@code
 *     IPAuthenticationProvider.usexforwardedfor})
 */
public record AdminConfig(
        HttpPortOptions port,
        PortMode mode,
        Optional<TlsOptions> tls,
        String url,
        boolean snapshots,
        boolean restores,
        int intervalMillis,
        boolean forwarded) {
    public static final AdminConfig OFF =
            new AdminConfig(
                    HttpPortOptions.OFF,
                    PortMode.PLAIN,
                    Optional.empty(),
                    MonitorKeys.ADMIN_URL.fallback(),
                    true,
                    true,
                    MonitorKeys.ADMIN_INTERVAL.fallback(),
                    false);
}
