package zabra.server.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.network.client.ConnectionOptions;
import zabra.peer.ConnectionThrottle;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;
import zabra.server.config.ConfigKey.Property;
import zabra.storage.Snapshots.Compression;

/**
 * The general keys that take effect. A default of null or -1 is derived from other keys. Values
 * that ZooKeeper accepts are valid here, too.
 */
final class AppliedKeys {
    private static final List<Applied<?>> ALL = new ArrayList<>();
    private static final int INT_MAX = Integer.MAX_VALUE;

    // The records hold the default numbers, because an embedded server uses them without keys.
    private static final RequestConfig REQUESTS = RequestConfig.DEFAULT;
    private static final StorageConfig STORAGE = StorageConfig.DEFAULT;
    private static final ReaperConfig REAPER = ReaperConfig.DEFAULT;
    private static final ConnectionOptions CLIENTS = ConnectionOptions.DEFAULT;
    private static final ConnectionThrottle.Options THROTTLE = CLIENTS.throttle();

    private AppliedKeys() {}

    static final Applied<Path> DATA_DIR = key(Names.plain("dataDir"), Values.directory(), null);
    static final Applied<Path> DATA_LOG_DIR =
            key(Names.plain("dataLogDir"), Values.directory(), null);
    static final Applied<Boolean> DATA_DIR_AUTOCREATE = onByDefault("datadir.autocreate");

    static final Applied<Integer> CLIENT_PORT =
            key(Names.plain("clientPort"), Values.whole(0, 65535, ""), 0);
    static final Applied<String> CLIENT_PORT_ADDRESS =
            key(Names.plain("clientPortAddress"), Values.bindAddress(), "");
    static final Applied<Integer> CLIENT_PORT_BACKLOG =
            key(Names.plain("clientPortListenBacklog"), Values.whole(-1, INT_MAX, ""), -1);

    /** Twenty ticks must fit an int. */
    static final Applied<Integer> TICK_TIME =
            key(
                    Names.plain("tickTime"),
                    Values.whole(1, INT_MAX / 20, "(ms)"),
                    SessionConfig.DEFAULT.tickMillis());

    static final Applied<Integer> SESSION_TIMEOUT_MIN =
            key(Names.plain("minSessionTimeout"), Values.whole(-1, INT_MAX, "(ms)"), -1);
    static final Applied<Integer> SESSION_TIMEOUT_MAX =
            key(Names.plain("maxSessionTimeout"), Values.whole(-1, INT_MAX, "(ms)"), -1);

    static final Applied<Integer> CONNECTIONS_PER_CLIENT =
            key(
                    Names.plain("maxClientCnxns"),
                    Values.offBelowZero(INT_MAX, "", "connections are not limited"),
                    CLIENTS.perClientMax());
    static final Applied<Integer> CONNECTIONS =
            key(Names.prefixed("maxCnxns"), Values.whole(0, INT_MAX, ""), CLIENTS.totalMax());
    static final Applied<Integer> SESSIONLESS_TIMEOUT =
            whole(
                    "nio.sessionlessCnxnTimeout",
                    -1,
                    INT_MAX,
                    "(ms)",
                    CLIENTS.sessionlessTimeoutMillis());

    /** The maximum is above any core count, and below a process's thread limit. */
    static final Applied<Integer> EVENT_LOOPS =
            whole("nio.numSelectorThreads", 0, 1024, "", CLIENTS.eventLoops());

    static final Applied<Integer> PURGE_RETAIN =
            key(
                    Names.plain("autopurge.snapRetainCount"),
                    Values.offBelowZero(INT_MAX, "", "it is treated as 0"),
                    PurgeConfig.DEFAULT.retain());
    static final Applied<Duration> PURGE_INTERVAL =
            key(
                    Names.plain("autopurge.purgeInterval"),
                    Values.interval("nothing is purged"),
                    PurgeConfig.DEFAULT.interval());

    static final Applied<Integer> SNAP_COUNT =
            whole("snapCount", 0, INT_MAX, "", STORAGE.snapCount());
    static final Applied<Long> SNAP_SIZE =
            kibibytes("snapSizeLimitInKb", STORAGE.snapSizeBytesMax() >> 10);
    static final Applied<Long> LOG_SIZE = kibibytes("txnLogSizeLimitInKb", -1);
    static final Applied<Long> PREALLOCATE =
            key(
                    Names.prefixed("preAllocSize"),
                    Values.wholeLong(0, INT_MAX, "(KiB)"),
                    STORAGE.log().preallocateBytes() >> 10);
    static final Applied<Long> FSYNC_WARNING =
            key(
                    new Names("fsync.warningthresholdms", Property.PREFIXED_AND_RAW, List.of()),
                    Values.wholeLong(0, INT_MAX, "(ms)"),
                    STORAGE.fsyncWarningMillis());
    static final Applied<Boolean> FORCE_SYNC =
            key(Names.prefixed("forceSync"), Values.exactlyYesOrNo(true, "syncs stay on"), true);
    static final Applied<Compression> COMPRESSION =
            key(
                    Names.prefixed("snapshot.compression.method"),
                    Values.choice(
                            Map.of(
                                    "", Compression.NONE,
                                    "gz", Compression.GZ,
                                    "snappy", Compression.SNAPPY),
                            "gz, snappy, or nothing"),
                    STORAGE.compression());
    static final Applied<Boolean> TRUST_EMPTY = offByDefault("snapshot.trust.empty");
    static final Applied<Boolean> DIGEST = onByDefault("digest.enabled");
    static final Applied<Autocreate> DB_AUTOCREATE =
            key(
                    Names.prefixed("db.autocreate"),
                    Values.choice(
                                    Map.of(
                                            "true", Autocreate.TRUE,
                                            "false", Autocreate.FALSE,
                                            "agreed", Autocreate.AGREED),
                                    "true, false or agreed")
                            .or(Autocreate.FALSE, "it is treated as false"),
                    Autocreate.TRUE);
    static final Applied<Boolean> CLOSE_SESSION_PATHS = onByDefault("closeSessionTxn.enabled");
    static final Applied<Boolean> EXTENDED_TYPES = offByDefault("extendedTypesEnabled");
    static final Applied<Boolean> EMULATE_353_TTL = offByDefault("emulate353TTLNodes");
    static final Applied<Boolean> RECONFIG =
            key(Names.plain("reconfigEnabled"), Values.trueOrFalse(), false);
    static final Applied<Boolean> ENFORCE_QUOTA = offByDefault("enforceQuota");

    static final Applied<Integer> MAX_BUFFER =
            key(
                    Names.raw("jute.maxbuffer"),
                    Values.whole(1, INT_MAX, "(bytes)"),
                    REQUESTS.frameBytesMax());
    static final Applied<Integer> MAX_BUFFER_EXTRA =
            whole("jute.maxbuffer.extrasize", 0, INT_MAX, "(bytes)", -1);
    static final Applied<Integer> OUTSTANDING =
            whole("globalOutstandingLimit", 1, INT_MAX, "", REQUESTS.outstandingMax());
    static final Applied<Integer> THROTTLED_OP =
            key(
                    Names.prefixed("throttled_op_wait_time", "throttledOpWaitTime"),
                    Values.whole(0, INT_MAX, "(ms)"),
                    REQUESTS.throttledOpMillis());
    static final Applied<Integer> PIPELINE_MAX =
            key(
                    Names.prefixed("request_throttle_max_requests", "requestThrottleLimit"),
                    Values.whole(0, INT_MAX, ""),
                    REQUESTS.pipelineMax());
    static final Applied<Integer> LARGE_REQUEST =
            whole("largeRequestThreshold", -1, INT_MAX, "(bytes)", REQUESTS.largeBytes());
    static final Applied<Integer> LARGE_REQUEST_BYTES =
            whole("largeRequestMaxBytes", 1, INT_MAX, "(bytes)", REQUESTS.largeBytesMax());
    static final Applied<Integer> MULTI_READ_OPS =
            whole("multiRead.maxOps", Integer.MIN_VALUE, INT_MAX, "", 0);
    static final Applied<Long> MULTI_READ_BYTES =
            key(
                    Names.prefixed("multiRead.maxResponseBytes"),
                    Values.wholeLong(Long.MIN_VALUE, Long.MAX_VALUE, "(bytes)"),
                    MemoryConfig.DEFAULT.multiReadBytesMax());

    static final Applied<Integer> TOKENS =
            throttle(
                    "tokens",
                    "connectionMaxTokens",
                    Values.whole(0, INT_MAX, ""),
                    THROTTLE.tokens());
    static final Applied<Integer> TOKEN_FILL_TIME =
            throttle(
                    "fill_time",
                    "connectionTokenFillTime",
                    Values.whole(1, INT_MAX, "(ms)"),
                    (int) THROTTLE.fillMillis());
    static final Applied<Integer> TOKEN_FILL_COUNT =
            throttle(
                    "fill_count",
                    "connectionTokenFillCount",
                    Values.whole(1, INT_MAX, ""),
                    THROTTLE.fillCount());
    static final Applied<Integer> TOKEN_FREEZE_TIME =
            throttle(
                    "freeze_time",
                    "connectionFreezeTime",
                    Values.whole(-1, INT_MAX, "(ms)"),
                    (int) THROTTLE.freezeMillis());
    static final Applied<Double> DROP_INCREASE =
            throttle(
                    "drop_increase",
                    "connectionDropIncrease",
                    Values.share(),
                    THROTTLE.dropIncrease());
    static final Applied<Double> DROP_DECREASE =
            throttle(
                    "drop_decrease",
                    "connectionDropDecrease",
                    Values.share(),
                    THROTTLE.dropDecrease());
    static final Applied<Double> DECREASE_RATIO =
            throttle(
                    "decrease_ratio",
                    "connectionDecreaseRatio",
                    Values.share(),
                    THROTTLE.decreaseRatio());
    static final Applied<Boolean> THROTTLE_WEIGHTED =
            offByDefault("connection_throttle_weight_enabled");
    static final Applied<Integer> GLOBAL_SESSION_WEIGHT =
            whole(
                    "connection_throttle_global_session_weight",
                    1,
                    INT_MAX,
                    "",
                    THROTTLE.globalWeight());
    static final Applied<Integer> RENEW_SESSION_WEIGHT =
            whole(
                    "connection_throttle_renew_session_weight",
                    1,
                    INT_MAX,
                    "",
                    THROTTLE.renewWeight());

    static final Applied<Integer> REAPER_INTERVAL =
            key(
                    Names.raw("znode.container.checkIntervalMs"),
                    Values.whole(1, INT_MAX, "(ms)"),
                    REAPER.checkIntervalMillis());
    static final Applied<Integer> REAPER_PER_MINUTE =
            key(
                    Names.raw("znode.container.maxPerMinute"),
                    Values.whole(1, INT_MAX, ""),
                    REAPER.perMinuteMax());
    static final Applied<Long> REAPER_NEVER_USED =
            key(
                    Names.raw("znode.container.maxNeverUsedIntervalMs"),
                    Values.wholeLong(0, Long.MAX_VALUE, "(ms)"),
                    REAPER.neverUsedMillisMax());

    static final Applied<Boolean> SKIP_ACL =
            key(
                    Names.prefixed("skipACL"),
                    Values.exactlyYesOrNo(false, "ACLs stay in force"),
                    false);
    static final Applied<String> SUPER_DIGEST =
            new Applied<>(
                    Names.prefixed("DigestAuthenticationProvider.superDigest"),
                    Values.matching("[^:]+:.+", "user:base64(digest(user:password))"),
                    "",
                    true);
    static final Applied<Boolean> DIGEST_SCHEME =
            onByDefault("DigestAuthenticationProvider.enabled");
    static final Applied<String> DIGEST_ALGORITHM =
            key(
                    Names.prefixed("DigestAuthenticationProvider.digestAlg"),
                    Values.digestAlgorithm(),
                    AuthConfig.DEFAULT.digestAlgorithm());
    static final Applied<List<String>> ENSEMBLE_NAMES =
            key(
                    Names.prefixed("ensembleAuthName"),
                    Values.list("names, separated by commas"),
                    List.of());
    static final Applied<Boolean> ENFORCE_AUTH = offByDefault("enforce.auth.enabled");
    static final Applied<List<String>> ENFORCE_SCHEMES =
            key(
                    Names.prefixed("enforce.auth.schemes"),
                    Values.list("schemes, separated by commas"),
                    List.of());

    static final Applied<List<String>> WHITELIST =
            key(
                    Names.prefixed("4lw.commands.whitelist"),
                    Values.list("four-letter words, separated by commas, or *"),
                    List.of());
    static final Applied<Boolean> READ_ONLY_MODE =
            key(Names.raw("readonlymode.enabled"), Values.onlyTrue(), false);

    static final Applied<Boolean> AUDIT = offByDefault("audit.enable");
    static final Applied<Boolean> PAUSES = offByDefault("jvm.pause.monitor");
    static final Applied<Integer> PAUSE_SLEEP =
            whole("jvm.pause.sleep.time.ms", 1, INT_MAX, "(ms)", PauseConfig.OFF.sleepMillis());
    static final Applied<Integer> PAUSE_INFO =
            whole("jvm.pause.info-threshold.ms", 0, INT_MAX, "(ms)", PauseConfig.OFF.infoMillis());
    static final Applied<Integer> PAUSE_WARN =
            whole("jvm.pause.warn-threshold.ms", 0, INT_MAX, "(ms)", PauseConfig.OFF.warnMillis());

    /** The provider that serves {@code /metrics}. */
    static final String PROMETHEUS =
            "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";

    private static final String NO_METRICS =
            "org.apache.zookeeper.metrics.impl.DefaultMetricsProvider";
    static final Applied<String> METRICS_PROVIDER =
            key(Names.plain("metricsProvider.className"), metricsProvider(), NO_METRICS);

    static final Applied<Integer> METRICS_PORT =
            key(Names.plain("metricsProvider.httpPort"), Values.whole(0, 65535, ""), 7000);
    static final Applied<String> METRICS_HOST =
            key(Names.plain("metricsProvider.httpHost"), Values.text(), "");

    private static final Set<Applied<?>> LOWERING =
            Set.of(
                    SKIP_ACL,
                    FORCE_SYNC,
                    TRUST_EMPTY,
                    READ_ONLY_MODE,
                    REAPER_NEVER_USED,
                    SUPER_DIGEST,
                    WHITELIST);

    static {
        ALL.add(SUPER_DIGEST);
    }

    /** All keys declared here. */
    static List<Applied<?>> all() {
        return List.copyOf(ALL);
    }

    /** Whether the key may take protection from data or clients. */
    static boolean lowersProtection(Applied<?> key) {
        return LOWERING.contains(key);
    }

    private static Values<String> metricsProvider() {
        String another = "org.apache.zookeeper.metrics.impl.NullMetricsProvider";
        Set<String> classes = Set.of(PROMETHEUS, NO_METRICS, another);
        return new Values<>(
                text -> {
                    if (!classes.contains(text)) {
                        throw new IllegalArgumentException("metrics provider class was not found");
                    }
                    return text;
                },
                PROMETHEUS + " or " + NO_METRICS);
    }

    private static <T> Applied<T> key(Names names, Values<T> values, T fallback) {
        Applied<T> key = new Applied<>(names, values, fallback, false);
        ALL.add(key);
        return key;
    }

    private static <T> Applied<T> throttle(
            String name, String alias, Values<T> values, T fallback) {
        return key(Names.prefixed("connection_throttle_" + name, alias), values, fallback);
    }

    private static Applied<Boolean> onByDefault(String name) {
        return key(Names.prefixed(name), Values.onlyTrue(), true);
    }

    private static Applied<Boolean> offByDefault(String name) {
        return key(Names.prefixed(name), Values.onlyTrue(), false);
    }

    private static Applied<Integer> whole(
            String name, int min, int max, String unit, int fallback) {
        return key(Names.prefixed(name), Values.whole(min, max, unit), fallback);
    }

    /** 0 or less switches the limit off; the largest still fits a long in bytes. */
    private static Applied<Long> kibibytes(String name, long fallback) {
        return key(
                Names.prefixed(name),
                Values.wholeLong(-1, Long.MAX_VALUE >> 10, "(KiB)"),
                fallback);
    }
}
