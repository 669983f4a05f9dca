package zabra.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import zabra.server.config.ConfigKey.Idle;
import zabra.server.config.ConfigKey.Names;

/**
 * Keys that are accepted without effect, grouped by reason. The values after {@code =} match
 * Zabra's behaviour, and get no warning.
 */
final class IgnoredKeys {
    private static final List<Idle> ALL = new ArrayList<>();

    private IgnoredKeys() {}

    static {
        add(
                "Zabra does not have this thread, queue or cache",
                """
                nio.numWorkerThreads nio.directBufferBytes nio.shutdownTimeout
                flushDelay maxWriteQueuePollTime maxBatchSize intBufferStartingSizeBytes
                commitProcessor.numWorkerThreads commitProcessor.maxReadBatchSize
                commitProcessor.maxCommitBatchSize commitProcessor.shutdownTimeout
                maxResponseCacheSize maxGetChildrenResponseCacheSize bitHashCacheSize
                watchManagerName watcherCleanThreadsNum watcherCleanThreshold
                watcherCleanIntervalInSeconds maxInProcessingDeadWatchers
                request_throttle_stall_time request_throttle_drop_stale request_stale_latency_check
                request_stale_connection_check request_throttler.shutdownTimeout
                netty.advancedFlowControl.enabled
                quorum.cnxn.threads.size learner.asyncSending learner.closeSocketAsync
                leader.closeSocketAsync leader.ackLoggingFrequency
                forward_learner_requests_to_commit_processor_disabled
                follower.skipLearnerRequestToNextProcessor
                jmx.log4j.disable jmx.log4j.mbean
                metricsProvider.numWorkerThreads
                metricsProvider.maxQueueSize metricsProvider.workerShutdownTimeoutMs
                metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds
                """);
        add(
                "Zabra chooses this limit or delay itself",
                """
                connectToLearnerMasterLimit leaderConnectDelayDuringRetryMs
                observer.reconnectDelayMs observer.election.DelayMs
                fastleader.minNotificationInterval fastleader.maxNotificationInterval
                leader.maxTimeToWaitForEpoch multiAddress.reachabilityCheckEnabled
                multiAddress.reachabilityCheckTimeoutMs ssl.handshakeDetectionTimeoutMillis
                ssl.quorum.handshakeDetectionTimeoutMillis
                netty.server.earlyDropSecureConnectionHandshakes
                """);
        add("TCP keep-alive is always on between servers", "tcpKeepAlive=true");
        add("TCP keep-alive is always on for clients", "clientTcpKeepAlive=true");
        add("the leader checks the ACL of every write", "enableEagerACLCheck=false");
        add("snapshots always have their last zxid", "serializeLastProcessedZxid.enabled=true");
        add("the metrics of the JVM are always exported", "metricsProvider.exportJvmInfo=true");
        add(
                "observers always write the log and snapshots",
                "syncEnabled=true observer.syncEnabled=true");
        add("observers follow the leader", "observerMasterPort=0 observerMaster.sizeLimit");
        add("no oracle is asked, so two voters need each other for a quorum", "oraclePath");
        add(
                "every learner is served as soon as it comes, and costs little memory",
                "leader.maxConcurrentSnapSyncs leader.maxConcurrentDiffSyncs");
        add("local sessions are not throttled apart", "connection_throttle_local_session_weight");
        add(
                "the logger zabra.network.quorum.Messages tells at level TRACE what servers say",
                "messageTracker.Enabled=false messageTracker.BufferSize");
        add(
                "metrics count the bytes of requests by the first name of their path",
                """
                pathStats.enabled=false pathStats.slotCapacity pathStats.slotDuration
                pathStats.maxDepth pathStats.sampleRate pathStats.initialDelay pathStats.delay
                pathStats.topPathMax
                """);
        add(
                "an HTTP connection carries one request",
                "admin.idleTimeout=30000 admin.httpVersion=11 metricsProvider.httpVersion=11");
        add(
                "the audit log goes to SLF4J",
                "audit.impl.class=org.apache.zookeeper.audit.slf4jauditlogger"
                        + "|org.apache.zookeeper.audit.log4jauditlogger");
        add(
                "renewed certificates are always loaded",
                "client.certReload=true sslQuorumReloadCertFiles=true");
        add(
                "this class is not supported; configure key and trust stores",
                "ssl.context.supplier.class ssl.quorum.context.supplier.class");
        add(
                "a server gets a new ticket from its keytab or ticket cache when it needs one, and"
                        + " never runs kinit",
                "kerberos.minReLoginTimeMs kerberos.shutdownTimeoutMs kinit");
        add("only a section with Kerberos needs krb5.conf", "requireKerberosConfig=false");
        add(
                Names::raw,
                "servers never delay what they send to each other",
                "leader.nodelay=true follower.nodelay=true");
        add(
                "only clients read it",
                """
                request.timeout disableAutoWatchReset clientCnxnSocket client.secure
                ssl.client.enable
                sasl.client sasl.clientconfig sasl.client.username
                sasl.client.canonicalize.hostname server.principal server.realm
                sasl.client.allowReverseDnsLookup shuffleDnsResponse
                hostProvider.dnsSrvRefreshIntervalSeconds
                ssl.client.keyStore.location ssl.client.keyStore.password
                ssl.client.keyStore.passwordPath ssl.client.keyStore.type
                """);
        add(
                "logging is configured by logback.xml",
                """
                log.dir log.file log.threshold log.maxfilesize log.maxbackupindex root.logger
                console.threshold auditlog.file auditlog.threshold auditlog.maxfilesize
                auditlog.maxbackupindex audit.logger
                """);
        add(
                "only ZooKeeper's own tests use it",
                "testingonly.initialZxid test.allowDiscontinuousProposals controllerPort");
        add(
                "ZooKeeper ignores it, too",
                """
                adminPort traceFile requestTraceFile serverCnxnSocket ipReachableTimeout
                watchManaggerName quorum.auth.learner.loginContext quorum.auth.server.loginContext
                jaasLoginRenew
                requestThrottleStallTime requestThrottleDropStale requestStaleLatencyCheck
                requestStaleConnectionCheck advancedFlowControlEnabled maxConcurrentSnapSyncs
                maxConcurrentDiffSyncs outstandingHandshake.limit maxTimeToWaitForEpoch
                """);
        add(
                "ZooKeeper ignores it, too; to require a login, set enforce.auth.enabled and"
                        + " enforce.auth.schemes",
                "requireClientAuthScheme");
        add(
                "ZooKeeper ignores it, too, and no regular purge runs; for that, write"
                        + " autopurge.purgeInterval",
                "autopurge.purgeInteval");
    }

    /** All keys declared here. */
    static List<Idle> all() {
        return List.copyOf(ALL);
    }

    /** What may go wrong because this key is ignored. */
    static Optional<ConfigRisk> risk(Idle key) {
        return Optional.ofNullable(
                switch (key.names().key()) {
                    case "observerMasterPort" -> ConfigRisk.OBSERVER_MASTERS;
                    case "oraclePath" -> ConfigRisk.ORACLE;
                    case "ssl.context.supplier.class", "ssl.quorum.context.supplier.class" ->
                            ConfigRisk.TLS_SUPPLIER;
                    case "audit.impl.class" -> ConfigRisk.AUDIT_CLASS;
                    case "kinit" -> ConfigRisk.KINIT;
                    default -> null;
                });
    }

    /** The other keys tune a server, configure its own log, or lock clients or servers out. */
    static Danger danger(Idle key) {
        return switch (key.names().key()) {
            case "requireClientAuthScheme" -> Danger.MORE_CLIENTS;
            case "audit.impl.class",
                    "audit.logger",
                    "auditlog.file",
                    "auditlog.threshold",
                    "auditlog.maxfilesize",
                    "auditlog.maxbackupindex",
                    "messageTracker.Enabled",
                    "pathStats.enabled" ->
                    Danger.LESS_RECORDED;
            default -> Danger.NONE;
        };
    }

    private static void add(String why, String keys) {
        add(Names::prefixed, why, keys);
    }

    private static void add(Function<String, Names> names, String why, String keys) {
        for (String key : words(keys)) {
            int equals = key.indexOf('=');
            ALL.add(
                    equals < 0
                            ? new Idle(names.apply(key), why, Set.of())
                            : new Idle(
                                    names.apply(key.substring(0, equals)),
                                    why,
                                    Set.of(key.substring(equals + 1).split("\\|", -1))));
        }
    }

    private static String[] words(String text) {
        return text.strip().split("\\s+", -1);
    }
}
