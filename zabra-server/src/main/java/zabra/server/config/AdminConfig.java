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
 * @param file the configuration file as it was read, without secrets; empty if there was none
 */
public record AdminConfig(
        HttpPortOptions port,
        PortMode mode,
        Optional<TlsOptions> tls,
        String url,
        boolean snapshots,
        boolean restores,
        int intervalMillis,
        boolean forwarded,
        String file) {
    public static final AdminConfig OFF = on(HttpPortOptions.OFF);

    /** With every default but the port. */
    public static AdminConfig on(HttpPortOptions port) {
        return new AdminConfig(
                port,
                PortMode.PLAIN,
                Optional.empty(),
                MonitorKeys.ADMIN_URL.fallback(),
                true,
                true,
                MonitorKeys.ADMIN_INTERVAL.fallback(),
                false,
                "");
    }

    AdminConfig withFile(String text) {
        return new AdminConfig(
                port, mode, tls, url, snapshots, restores, intervalMillis, forwarded, text);
    }
}
