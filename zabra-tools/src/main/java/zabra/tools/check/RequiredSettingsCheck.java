package zabra.tools.check;

import java.util.Optional;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.server.config.AuthConfig;
import zabra.server.config.ServerConfig;

/** Checks that the configuration enables the features that the data uses. */
final class RequiredSettingsCheck {
    private static final int BUFFER_DEFAULT = 0xfffff;
    private static final String PROVIDER =
            "authProvider.1=org.apache.zookeeper.server.auth.%sAuthenticationProvider";

    private final DataInventory inventory;
    private final CheckReport report;

    RequiredSettingsCheck(DataInventory inventory, CheckReport report) {
        this.inventory = inventory;
        this.report = report;
    }

    /**
     * @param config empty if it is unknown; required settings are then only warnings
     */
    void check(Optional<ServerConfig> config) {
        for (String scheme : inventory.schemes()) {
            scheme(scheme, config.map(ServerConfig::auth));
        }
        if (inventory.ttlCount() > 0
                && !config.map(known -> known.tree().tree().extendedTypes()).orElse(false)) {
            need(
                    config,
                    FindingKind.DATA_TTL.found(
                            "Znodes with a time to live: "
                                    + inventory.ttlCount()
                                    + ". Without extendedTypesEnabled a server takes them for"
                                    + " ephemerals and deletes them."));
        }
        int buffer = config.map(known -> known.requests().frameBytesMax()).orElse(BUFFER_DEFAULT);
        if (inventory.largest() > buffer) {
            need(
                    config,
                    FindingKind.DATA_LARGE_ZNODE.found(
                            inventory.largestPath()
                                    + " has "
                                    + inventory.largest()
                                    + " bytes, more than a client may send with jute.maxbuffer="
                                    + buffer
                                    + "."));
        }
    }

    private void scheme(String scheme, Optional<AuthConfig> auth) {
        boolean here =
                switch (scheme) {
                    case "world", "ip", "auth", "super" -> true;
                    case "digest" -> auth.map(AuthConfig::digestEnabled).orElse(true);
                    case "sasl" -> auth.map(AuthConfig::saslEnabled).orElse(false);
                    case "x509" -> auth.map(AuthConfig::x509Enabled).orElse(false);
                    case "key" -> auth.map(AuthConfig::keyEnabled).orElse(false);
                    default -> false;
                };
        if (here) {
            return;
        }
        String remedy =
                switch (scheme) {
                    case "digest" -> "Remove DigestAuthenticationProvider.enabled=false.";
                    case "sasl" -> "Have " + PROVIDER.formatted("SASL") + " in zoo.cfg.";
                    case "x509" -> "Have " + PROVIDER.formatted("X509") + " in zoo.cfg.";
                    case "key" -> "Have " + PROVIDER.formatted("Key") + " in zoo.cfg.";
                    default -> "";
                };
        String text = "ACLs name users of the scheme " + scheme;
        if (remedy.isEmpty()) {
            report.add(
                    FindingKind.DATA_ACL_SCHEME.found(
                            text + ", which Zabra does not have: nobody could use these znodes."));
        } else {
            need(
                    auth,
                    FindingKind.DATA_ACL_SCHEME.found(
                            text + ". A server without this scheme lets none of them in.", remedy));
        }
    }

    /** Reports a blocker if the configuration is known, and a warning otherwise. */
    private void need(Optional<?> config, Finding missing) {
        report.add(config.isPresent() ? missing : missing.as(Severity.WARNING));
    }
}
