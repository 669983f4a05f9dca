package zabra.server.selfcheck.checklist;

import java.util.ArrayList;
import java.util.List;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts.Setting;
import zabra.peer.network.JoinRule;
import zabra.server.config.AuthConfig;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.serving.ensemble.JoinSettings;

/** Compares a configuration with the production checklist. */
final class SettingFindings {
    /** The log has all warnings. */
    private static final int IGNORED_MAX = 16;

    private SettingFindings() {}

    static List<Finding> check(ServerConfig config) {
        List<Finding> found = new ArrayList<>();
        if (!config.storage().log().forceSync()) {
            found.add(
                    FindingKind.SYNC_OFF.found(
                            "The log is not synced, so a power failure loses acknowledged"
                                    + " writes."));
        }
        if (config.isPurgeOff()) {
            found.add(
                    FindingKind.PURGE_OFF.found(
                            "autopurge.purgeInterval is 0, so nothing deletes old snapshots and"
                                    + " logs, and the disk fills up."));
        }
        boolean plainServers = config.ensemble().filter(SettingFindings::isPlain).isPresent();
        if (takesPlainClients(config) || plainServers) {
            found.add(
                    FindingKind.TLS_OFF.found(
                            takesPlainClients(config)
                                    ? "Clients can connect without TLS."
                                    : "Servers can connect to each other without TLS."));
        }
        if (!hasAdministrator(config)) {
            found.add(
                    FindingKind.ADMINISTRATOR_NONE.found(
                            "Only the servers' own user can see or limit clients. The console has"
                                    + " no administrator."));
        }
        config.origin().dangers().stream()
                .limit(IGNORED_MAX)
                .map(warning -> warning.endsWith("?") ? warning : warning + ".")
                .forEach(text -> found.add(FindingKind.SETTING_IGNORED.found(text)));
        config.ensemble()
                .ifPresent(ensemble -> checkMember(ensemble, JoinSettings.rule(config), found));
        return found;
    }

    private static void checkMember(EnsembleConfig ensemble, JoinRule rule, List<Finding> found) {
        if (rule != JoinRule.LISTED_ADDRESSES && !JoinSettings.requiresProof(ensemble.ports())) {
            found.add(
                    FindingKind.JOIN_OPEN.found(
                            rule == JoinRule.ANY
                                    ? "Anybody who reaches the quorum port can join as a server,"
                                            + " and read or change all data."
                                    : "Anybody who reaches the quorum port can pass for a member"
                                            + " that is down or behind NAT, and read or change"
                                            + " all data."));
        }
        if (!ensemble.reconfiguration()) {
            found.add(
                    FindingKind.RECONFIG_OFF.found(
                            "Replacing a machine needs a restart of all servers."));
        }
    }

    static boolean takesPlainClients(ServerConfig config) {
        return config.clientPort().isListening() && config.tls().clientPort().takesPlain();
    }

    private static boolean isPlain(EnsembleConfig ensemble) {
        return ensemble.ports().tls().map(tls -> tls.accepts().takesPlain()).orElse(true);
    }

    private static boolean hasAdministrator(ServerConfig config) {
        AuthConfig auth = config.auth();
        return !config.monitor().administrators().isEmpty()
                || !auth.superDigest().isEmpty()
                || !auth.x509SuperUser().isEmpty()
                || auth.sasl().filter(sasl -> !sasl.superUsers().isEmpty()).isPresent();
    }

    /** The settings that must be equal on all members, as the server applies them. */
    static List<Setting> shared(ServerConfig config) {
        return config.ensemble().map(own -> shared(config, own)).orElse(List.of());
    }

    private static List<Setting> shared(ServerConfig config, EnsembleConfig ensemble) {
        return List.of(
                setting("tickTime", config.sessions().tickMillis()),
                setting("initLimit", ensemble.initLimit()),
                setting("syncLimit", ensemble.syncLimit()),
                setting("minSessionTimeout", config.sessions().timeoutMillisMin()),
                setting("maxSessionTimeout", config.sessions().timeoutMillisMax()),
                setting("jute.maxbuffer", config.requests().frameBytesMax()),
                setting("extendedTypesEnabled", config.tree().tree().extendedTypes()),
                setting("digest.enabled", config.tree().tree().digest()),
                setting("enforceQuota", config.tree().prepare().enforceQuota()),
                setting("skipACL", config.auth().skipAcl() ? "yes" : "no"),
                setting("enforce.auth.enabled", config.auth().enforceEnabled()),
                setting("tls.identityPattern", checksum(config.auth().altNamePattern())),
                setting("reconfigEnabled", ensemble.reconfiguration()),
                setting("localSessionsEnabled", ensemble.clients().localSessions()),
                setting("failover.timeoutMs", ensemble.ports().failoverTimeoutMillis()),
                setting("keeper.extensions", config.requests().extensions().keeper()),
                setting("cluster.name", config.identity().cluster()));
    }

    /** The facts must name no client. */
    private static String checksum(String text) {
        return text.isEmpty()
                ? ""
                : "a value with the checksum " + Integer.toHexString(text.hashCode());
    }

    private static Setting setting(String key, Object value) {
        return new Setting(key, value.toString());
    }
}
