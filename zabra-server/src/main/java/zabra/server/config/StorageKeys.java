package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.LOWERS_PROTECTION;
import static zabra.server.config.ConfigWarning.Kind.OTHER_VALUE;
import static zabra.server.config.ConfigWarning.Kind.UNSAFE;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.atLeast;
import static zabra.server.config.Values.choice;
import static zabra.server.config.Values.exactlyYesOrNo;
import static zabra.server.config.Values.interval;
import static zabra.server.config.Values.offBelowZero;
import static zabra.server.config.Values.oneOf;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.wholeLong;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import zabra.consensus.zab.Autocreate;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;
import zabra.server.config.ConfigKey.Property;
import zabra.storage.RecoveryOptions;
import zabra.storage.Snapshots.Compression;
import zabra.storage.TxnLogOptions;

/** The keys of the transaction log and the snapshots. */
final class StorageKeys {
    static final KeyGroup KEYS = new KeyGroup("Transaction log and snapshots");
    private static final int RETAIN_MIN = 3;
    private static final int SNAP_COUNT_MIN = 2;

    /** The largest value still fits a long in bytes. */
    private static final Values<Long> SIZE_LIMIT = wholeLong(-1, Long.MAX_VALUE >> 10, "(KiB)");

    static final Applied<Duration> PURGE_INTERVAL =
            KEYS.plain("autopurge.purgeInterval", interval("nothing is purged"), Duration.ZERO)
                    .live()
                    .provedBy(START)
                    .means(
                            "time between purges of old snapshots and logs: hours, or a number with"
                                    + " `ms`, `s`, `m`, `h` or `d`. Without this key, the server"
                                    + " deletes them only [when a disk runs"
                                    + " short](operations.md#disks). If you set 0, it never deletes"
                                    + " them");
    static final Applied<Integer> PURGE_RETAIN =
            KEYS.plain(
                            "autopurge.snapRetainCount",
                            offBelowZero(Integer.MAX_VALUE, "", "it is treated as 0"),
                            3)
                    .live()
                    .provedBy(START)
                    .means("snapshots that a purge keeps; at least 3");
    static final Applied<Duration> SCRUB_INTERVAL =
            KEYS.own("scrub.interval", interval("").orNothing(), Duration.ofHours(6))
                    .provedBy(START)
                    .means(
                            "the pause before each [check of the"
                                    + " files](recovery.md#damaged-files), in hours or with a unit;"
                                    + " 0: no regular checks");
    static final Applied<Long> SCRUB_RATE =
            KEYS.own(
                            "scrub.bytesPerSecond",
                            wholeLong(64L << 10, Long.MAX_VALUE, "(bytes)"),
                            4_194_304L)
                    .provedBy(START)
                    .means("the most that this check reads; at least 65536");
    static final Applied<Integer> SNAP_COUNT =
            KEYS.prefixed("snapCount", atLeast(0, ""), 100_000)
                    .live()
                    .provedBy(START)
                    .means(
                            "a snapshot starts after half to all of this number of transactions,"
                                + " without the [refused writes](sizing.md#heap-disk-and-cores). If"
                                + " snapshots take long, the server waits between them so that they"
                                + " use a fifth of the time; it waits a minute at most, or until"
                                + " `snapSizeLimitInKb`. Without this key, a large tree waits for a"
                                + " [longer log](sizing.md#heap-disk-and-cores)");
    static final Applied<Long> SNAP_SIZE =
            KEYS.prefixed("snapSizeLimitInKb", SIZE_LIMIT, 4_194_304L)
                    .live()
                    .provedBy(START)
                    .means(
                            "the same limit by the size of the log, in KiB; 0 or less: no limit."
                                + " Without this key, a [small volume](operations.md#disks) lowers"
                                + " the limit");
    static final Applied<Long> LOG_SIZE =
            KEYS.prefixed("txnLogSizeLimitInKb", SIZE_LIMIT, -1L)
                    .provedBy(START)
                    .means("size at which a new log file begins, in KiB; 0 or less: no limit");
    static final Applied<Long> PREALLOCATE =
            KEYS.prefixed("preAllocSize", wholeLong(0, Integer.MAX_VALUE, "(KiB)"), 65_536L)
                    .provedBy(START)
                    .means("size by which log files grow, in KiB; 0: as needed");
    static final Applied<Long> FSYNC_WARNING =
            KEYS.key(
                            new Names(
                                    "fsync.warningthresholdms",
                                    Property.PREFIXED_AND_RAW,
                                    List.of()),
                            wholeLong(0, Integer.MAX_VALUE, "(ms)"),
                            1000L)
                    .provedBy(START)
                    .means("a sync that takes longer is logged, in ms");
    static final Applied<Boolean> FORCE_SYNC =
            KEYS.prefixed("forceSync", exactlyYesOrNo(true, "syncs stay on"), true)
                    .with(LOWERS_PROTECTION)
                    .provedBy(START)
                    .means(
                            "`no`: the log is not synced, and a power failure loses acknowledged"
                                    + " writes");
    static final Applied<Compression> COMPRESSION =
            KEYS.prefixed(
                            "snapshot.compression.method",
                            choice(
                                    Map.of(
                                            "",
                                            Compression.NONE,
                                            "gz",
                                            Compression.GZ,
                                            "snappy",
                                            Compression.SNAPPY),
                                    "gz, snappy, or nothing"),
                            Compression.NONE)
                    .provedBy(START)
                    .means(
                            "`gz` or `snappy`, which unpacks a library into the temporary"
                                    + " directory, or into `-Dorg.xerial.snappy.tempdir`");
    static final Applied<Boolean> TRUST_EMPTY =
            KEYS.prefixed("snapshot.trust.empty", onlyTrue(), false)
                    .with(LOWERS_PROTECTION)
                    .provedBy(START)
                    .means("the server starts from a log without any snapshot");
    static final Applied<Boolean> DIGEST =
            KEYS.prefixed("digest.enabled", onlyTrue(), true)
                    .provedBy(START)
                    .means("transactions and snapshots contain a digest of the tree");
    static final Applied<Boolean> DATA_DIR_AUTOCREATE =
            KEYS.prefixed("datadir.autocreate", onlyTrue(), true)
                    .provedBy(START)
                    .means("missing directories are created");
    static final Applied<Autocreate> DB_AUTOCREATE =
            KEYS.prefixed(
                            "db.autocreate",
                            oneOf(Autocreate.values(), "true, false or agreed")
                                    .or(Autocreate.FALSE, "it is treated as false"),
                            Autocreate.TRUE)
                    .provedBy(START)
                    .means(
                            "a server without data starts with an empty database, and a voter first"
                                    + " [asks the others](recovery.md#a-server-waits-for-others)."
                                    + " `false`: only if `dataLogDir` has a file `initialize`."
                                    + " `agreed`: only if no voter has ever had data; and no server"
                                    + " goes on without its log");

    private StorageKeys() {}

    static StorageConfig storage(Settings settings, boolean member) {
        if (!settings.get(FORCE_SYNC)) {
            settings.warn(UNSAFE, FORCE_SYNC, "a power cut loses acknowledged writes");
        }
        int snapCount = settings.get(SNAP_COUNT);
        if (snapCount < SNAP_COUNT_MIN) {
            settings.warn(OTHER_VALUE, SNAP_COUNT, "raised to " + SNAP_COUNT_MIN);
            snapCount = SNAP_COUNT_MIN;
        }
        return new StorageConfig(
                snapCount,
                !settings.has(SNAP_COUNT),
                bytes(settings.get(SNAP_SIZE)),
                new TxnLogOptions(
                        settings.get(PREALLOCATE) << 10,
                        bytes(settings.get(LOG_SIZE)),
                        settings.get(FORCE_SYNC)),
                new RecoveryOptions(
                        settings.get(TRUST_EMPTY),
                        autocreate(settings, member),
                        settings.get(DB_AUTOCREATE) == Autocreate.AGREED),
                settings.get(COMPRESSION),
                settings.get(FSYNC_WARNING),
                scrub(settings));
    }

    /** A single server has no others to ask. */
    private static boolean autocreate(Settings settings, boolean member) {
        return switch (settings.get(DB_AUTOCREATE)) {
            case TRUE -> true;
            case FALSE -> false;
            case AGREED -> !member;
        };
    }

    private static long bytes(long kibibytes) {
        return kibibytes <= 0 ? 0 : kibibytes << 10;
    }

    static PurgeConfig purge(Settings settings) {
        int retain = settings.get(PURGE_RETAIN);
        if (retain < RETAIN_MIN) {
            settings.warn(OTHER_VALUE, PURGE_RETAIN, "raised to " + RETAIN_MIN);
            retain = RETAIN_MIN;
        }
        return new PurgeConfig(retain, settings.get(PURGE_INTERVAL));
    }

    static ScrubConfig scrub(Settings settings) {
        return new ScrubConfig(settings.get(SCRUB_INTERVAL), settings.get(SCRUB_RATE));
    }
}
