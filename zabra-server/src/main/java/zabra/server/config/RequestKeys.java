package zabra.server.config;

import static zabra.server.config.Proof.MEMBERS;
import static zabra.server.config.Proof.NONE;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.atLeast;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.share;
import static zabra.server.config.Values.subtrees;
import static zabra.server.config.Values.trueOrFalse;
import static zabra.server.config.Values.wholeLong;

import java.util.List;
import java.util.Objects;
import zabra.network.client.ConnectionOptions;
import zabra.peer.ConnectionThrottle;
import zabra.peer.limits.MemoryLimits;
import zabra.server.config.ConfigKey.Applied;

/** The keys of requests and their limits. */
final class RequestKeys {
    static final KeyGroup KEYS = new KeyGroup("Requests and limits");
    private static final ConnectionThrottle.Options THROTTLE = ConnectionOptions.DEFAULT.throttle();

    /** As in ZooKeeper, the least slack for what a server adds to a request, in bytes. */
    private static final int EXTRA_MIN = 1024;

    static final Applied<Integer> MAX_BUFFER =
            KEYS.raw("jute.maxbuffer", atLeast(1, "(bytes)"), 1_048_575)
                    .live()
                    .provedBy(MEMBERS)
                    .onlyTo(Direction.MORE)
                    .means("longest request, in bytes; a longer one closes its connection");
    static final Applied<Integer> MAX_BUFFER_EXTRA =
            KEYS.prefixed("jute.maxbuffer.extrasize", atLeast(0, "(bytes)"), -1)
                    .live()
                    .provedBy(NONE)
                    .means(
                            "additional bytes for what the server adds to a request, at least 1024;"
                                    + " -1: as `jute.maxbuffer`");
    static final Applied<Integer> OUTSTANDING =
            KEYS.prefixed("globalOutstandingLimit", atLeast(1, ""), 10_000)
                    .live()
                    .provedBy(START)
                    .means(
                            "requests in progress, over all clients; at the limit the server stops"
                                    + " reading from sockets that have one");
    static final Applied<Integer> PIPELINE_MAX =
            KEYS.prefixed("request_throttle_max_requests", atLeast(0, ""), 0)
                    .alias("requestThrottleLimit")
                    .live()
                    .provedBy(START)
                    .means("the newer name of that limit; the lower of the two is used; 0: none");
    static final Applied<Integer> THROTTLED_OP =
            KEYS.prefixed("throttled_op_wait_time", atLeast(0, "(ms)"), 0)
                    .alias("throttledOpWaitTime")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LOOSER)
                    .means(
                            "a request that waited longer than this fails with -127, in ms; 0:"
                                + " never. Clients before ZooKeeper 3.7 do not know this error");
    static final Applied<Integer> LARGE_REQUEST =
            KEYS.prefixed("largeRequestThreshold", atLeast(-1, "(bytes)"), -1)
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.HIGHER_THRESHOLD)
                    .means("a longer request counts as large, in bytes; -1: none does");
    static final Applied<Integer> LARGE_REQUEST_BYTES =
            KEYS.prefixed("largeRequestMaxBytes", atLeast(1, "(bytes)"), 104_857_600)
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("bytes of large requests in progress; others are refused");
    static final Applied<Integer> MULTI_READ_OPS =
            KEYS.prefixed("multiRead.maxOps", atLeast(Integer.MIN_VALUE, ""), 0)
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LOOSER)
                    .means("parts of a multiRead; 0 or less: no limit");
    static final Applied<Long> MULTI_READ_BYTES =
            KEYS.prefixed(
                            "multiRead.maxResponseBytes",
                            wholeLong(Long.MIN_VALUE, Long.MAX_VALUE, "(bytes)"),
                            MemoryLimits.MULTI_READ_BYTES_DEFAULT)
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LOOSER)
                    .means(
                            "bytes of data and names in the reply to a multiRead; 0 or less: only"
                                    + " the memory budget limits it");
    static final Applied<Long> MEMORY_BUDGET =
            KEYS.own("memory.budgetBytes", wholeLong(16L << 20, Long.MAX_VALUE, "(bytes)"), null)
                    .showsDefault("from the heap")
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "the [memory budget](limits.md), at least 16777216. A value above the"
                                    + " heap counts as the heap");
    static final Applied<Integer> IDENTITY_BYTES =
            KEYS.own(
                            "memory.identityBytes",
                            atLeast(MemoryLimits.SMALL_BYTES, "(bytes)"),
                            MemoryLimits.IDENTITY_BYTES_DEFAULT)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "memory for the identities of one connection. It counts only up to half"
                                    + " of the longest transaction");
    static final Applied<Integer> TOKENS =
            KEYS.prefixed("connection_throttle_tokens", atLeast(0, ""), THROTTLE.tokens())
                    .alias("connectionMaxTokens")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LOOSER)
                    .means("new sessions are limited by a bucket with so many tokens; 0: no limit");
    static final Applied<Integer> TOKEN_FILL_TIME =
            KEYS.prefixed(
                            "connection_throttle_fill_time",
                            atLeast(1, "(ms)"),
                            (int) THROTTLE.fillMillis())
                    .alias("connectionTokenFillTime")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means("interval at which tokens are added, in ms");
    static final Applied<Integer> TOKEN_FILL_COUNT =
            KEYS.prefixed("connection_throttle_fill_count", atLeast(1, ""), THROTTLE.fillCount())
                    .alias("connectionTokenFillCount")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("tokens added at each interval");
    static final Applied<Integer> TOKEN_FREEZE_TIME =
            KEYS.prefixed(
                            "connection_throttle_freeze_time",
                            atLeast(-1, "(ms)"),
                            (int) THROTTLE.freezeMillis())
                    .alias("connectionFreezeTime")
                    .live()
                    .provedBy(NONE)
                    .means(
                            "interval at which the probability of a random refusal changes, in ms;"
                                    + " -1: no random refusals");
    static final Applied<Double> DROP_INCREASE =
            KEYS.prefixed("connection_throttle_drop_increase", share(), THROTTLE.dropIncrease())
                    .alias("connectionDropIncrease")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means("added to that probability while the bucket is empty");
    static final Applied<Double> DROP_DECREASE =
            KEYS.prefixed("connection_throttle_drop_decrease", share(), THROTTLE.dropDecrease())
                    .alias("connectionDropDecrease")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("subtracted from it while there are enough tokens");
    static final Applied<Double> DECREASE_RATIO =
            KEYS.prefixed("connection_throttle_decrease_ratio", share(), THROTTLE.decreaseRatio())
                    .alias("connectionDecreaseRatio")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means("the share of the bucket that is enough");
    static final Applied<Boolean> THROTTLE_WEIGHTED =
            KEYS.prefixed("connection_throttle_weight_enabled", onlyTrue(), false)
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means("new and returning sessions take different numbers of tokens");
    static final Applied<Integer> GLOBAL_SESSION_WEIGHT =
            KEYS.prefixed(
                            "connection_throttle_global_session_weight",
                            atLeast(1, ""),
                            THROTTLE.globalWeight())
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means("tokens of a new session");
    static final Applied<Integer> RENEW_SESSION_WEIGHT =
            KEYS.prefixed(
                            "connection_throttle_renew_session_weight",
                            atLeast(1, ""),
                            THROTTLE.renewWeight())
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means("tokens of a session that returns");
    static final Applied<Boolean> KEEPER =
            KEYS.own("keeper.extensions", trueOrFalse(), false)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("accept [ClickHouse Keeper's requests](clickhouse.md)");
    static final Applied<List<String>> LINEARIZABLE =
            KEYS.own("read.linearizable", subtrees(), List.of())
                    .provedBy(START)
                    .means(
                            "`true`, `false`, or the subtrees in which [reads are"
                                + " linearizable](semantics.md#linearizable-reads), separated by"
                                + " commas");

    private RequestKeys() {}

    static ConnectionThrottle.Options throttle(Settings settings) {
        return new ConnectionThrottle.Options(
                settings.get(TOKENS),
                settings.get(TOKEN_FILL_TIME),
                settings.get(TOKEN_FILL_COUNT),
                settings.get(TOKEN_FREEZE_TIME),
                settings.get(DROP_INCREASE),
                settings.get(DROP_DECREASE),
                settings.get(DECREASE_RATIO),
                settings.get(THROTTLE_WEIGHTED),
                settings.get(GLOBAL_SESSION_WEIGHT),
                settings.get(RENEW_SESSION_WEIGHT));
    }

    static RequestConfig requests(Settings settings) {
        int buffer = settings.get(MAX_BUFFER);
        int extra = settings.get(MAX_BUFFER_EXTRA);
        return new RequestConfig(
                buffer,
                Math.max(extra == -1 ? buffer : extra, EXTRA_MIN),
                settings.get(OUTSTANDING),
                settings.get(PIPELINE_MAX),
                settings.get(THROTTLED_OP),
                settings.get(LARGE_REQUEST),
                settings.get(LARGE_REQUEST_BYTES),
                memory(settings),
                new ExtensionConfig(settings.get(KEEPER), settings.get(LINEARIZABLE)));
    }

    /** The largest transaction: a frame plus the extra size. */
    static int txnBytesMax(Settings settings) {
        RequestConfig limits = requests(settings);
        long sum = (long) limits.frameBytesMax() + limits.recordBytesExtra();
        return (int) Math.min(sum, Integer.MAX_VALUE);
    }

    static MemoryConfig memory(Settings settings) {
        return new MemoryConfig(
                Objects.requireNonNullElse(settings.get(MEMORY_BUDGET), 0L),
                settings.get(IDENTITY_BYTES),
                settings.get(MULTI_READ_OPS),
                settings.get(MULTI_READ_BYTES));
    }
}
