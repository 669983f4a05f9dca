package zabra.tools.canary;

import zabra.admin.survey.MemberStatus;
import zabra.server.telemetry.status.ServerVersion;

/** Names a product for people. The state file and the JSON keep the server's own words. */
final class ProductNames {

    private ProductNames() {}

    /** Adds the release if the server has this build. A server tells a client only its commit. */
    static String shown(String product) {
        ServerVersion own = ServerVersion.CURRENT;
        boolean isOwn =
                product.equals(MemberStatus.version(own.asReference()))
                        && !own.commit().equals("unknown");
        return isOwn ? product.replace(" ", " " + own.version() + " (") + ")" : product;
    }
}
