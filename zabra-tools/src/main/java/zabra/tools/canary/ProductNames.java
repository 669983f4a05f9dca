package zabra.tools.canary;

import java.util.Map;
import zabra.admin.survey.MemberStatus;
import zabra.server.telemetry.status.ServerVersion;

/**
 * Names a product for people. A Zabra server tells an ordinary client only its commit, so the
 * canary looks up the release. The state file and the JSON keep the server's own words.
 */
final class ProductNames {
    private static final Map<String, String> RELEASES =
            Map.of(
                    "Zabra c3034e4", "0.1.0",
                    "Zabra 80b47c2", "0.1.0",
                    "Zabra 18408dc", "0.2.0",
                    "Zabra f83ddda", "0.3.0",
                    "Zabra e032105", "0.4.0",
                    "Zabra 4bc40b2", "0.5.0",
                    "Zabra 7d51370", "0.6.0",
                    "Zabra 823f9c5", "0.7.0",
                    "Zabra c9cbf67", "0.8.0");

    private ProductNames() {}

    /** Adds the release if the commit is that of an earlier release, or of this build. */
    static String shown(String product) {
        ServerVersion own = ServerVersion.CURRENT;
        boolean isOwn =
                product.equals(MemberStatus.version(own.asReference()))
                        && !own.commit().equals("unknown");
        String release = isOwn ? own.version() : RELEASES.get(product);
        return release == null ? product : product.replace(" ", " " + release + " (") + ")";
    }
}
