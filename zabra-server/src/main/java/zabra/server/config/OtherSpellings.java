package zabra.server.config;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Spellings that ZooKeeper ignores, and that the first release of Zabra applied: a key with {@code
 * zookeeper.} before it in a file, and the aliases from ZooKeeper's manual. They keep their effect.
 *
 * <p>Do not add keys. No release applied other keys under such names, so a line that has no effect
 * today would get one.
 */
final class OtherSpellings {
    private static final Set<String> KEYS =
            Set.of(
                    "4lw.commands.whitelist",
                    "DigestAuthenticationProvider.digestAlg",
                    "DigestAuthenticationProvider.enabled",
                    "DigestAuthenticationProvider.superDigest",
                    "closeSessionTxn.enabled",
                    "cnxTimeout",
                    "commitLogCount",
                    "connection_throttle_decrease_ratio",
                    "connection_throttle_drop_decrease",
                    "connection_throttle_drop_increase",
                    "connection_throttle_fill_count",
                    "connection_throttle_fill_time",
                    "connection_throttle_freeze_time",
                    "connection_throttle_global_session_weight",
                    "connection_throttle_renew_session_weight",
                    "connection_throttle_tokens",
                    "connection_throttle_weight_enabled",
                    "datadir.autocreate",
                    "db.autocreate",
                    "digest.enabled",
                    "electionPortBindRetry",
                    "emulate353TTLNodes",
                    "enforce.auth.enabled",
                    "enforce.auth.schemes",
                    "enforceQuota",
                    "ensembleAuthName",
                    "extendedTypesEnabled",
                    "forceSnapshotSync",
                    "fsync.warningthresholdms",
                    "globalOutstandingLimit",
                    "jute.maxbuffer.extrasize",
                    "largeRequestMaxBytes",
                    "largeRequestThreshold",
                    "maxCnxns",
                    "multiAddress.enabled",
                    "nio.numSelectorThreads",
                    "nio.sessionlessCnxnTimeout",
                    "preAllocSize",
                    "quorumCnxnTimeoutMs",
                    "request_throttle_max_requests",
                    "snapCount",
                    "snapSizeLimitInKb",
                    "snapshot.compression.method",
                    "snapshot.trust.empty",
                    "snapshotSizeFactor",
                    "throttled_op_wait_time",
                    "txnLogSizeLimitInKb",
                    "metricsProvider.className",
                    "metricsProvider.httpPort",
                    "metricsProvider.httpHost");

    private static final Pattern MEMBERSHIP = Pattern.compile("(server|group|weight)\\.[0-9]+");

    /** These two keys count only with the value that keeps the protection. */
    private static final Map<String, String> PROTECTING =
            Map.of("skipACL", "no", "forceSync", "yes");

    private OtherSpellings() {}

    /** The same setting under ZooKeeper's name; empty unless it has one of these spellings. */
    static Optional<RawSetting> respell(RawSetting given) {
        String bare = withoutPrefix(given.name());
        ConfigKey known = KeyCatalog.named(bare);
        String key = known == null ? bare : known.names().key();
        boolean applies =
                KEYS.contains(key)
                        || isOfMembership(given.name())
                        || key.startsWith("authProvider.")
                        || given.value().equalsIgnoreCase(PROTECTING.get(key));
        return applies && !key.equals(given.name())
                ? Optional.of(
                        new RawSetting(
                                key,
                                given.value(),
                                given.origin(),
                                given.note(),
                                given.behindMark(),
                                given.isFlag()))
                : Optional.empty();
    }

    static boolean isOfMembership(String name) {
        return MEMBERSHIP.matcher(withoutPrefix(name)).matches();
    }

    static String withoutPrefix(String name) {
        return name.startsWith(ConfigKey.Names.PREFIX)
                ? name.substring(ConfigKey.Names.PREFIX.length())
                : name;
    }

    /** Continues a warning that begins with the other spelling. */
    static String warning(RawSetting respelled) {
        return " takes effect here; ZooKeeper ignores this name. Write "
                + respelled.name()
                + " in the file, or remove it to keep ZooKeeper's behaviour";
    }
}
