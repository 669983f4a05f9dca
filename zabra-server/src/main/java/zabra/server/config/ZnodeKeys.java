package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.LOWERS_PROTECTION;
import static zabra.server.config.Proof.NONE;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.atLeast;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.wholeLong;

import zabra.server.config.ConfigKey.Applied;
import zabra.tree.TreeOptions;
import zabra.tree.prepare.PrepareOptions;

/** The keys of znode types and quotas. */
final class ZnodeKeys {
    static final KeyGroup KEYS = new KeyGroup("Znodes");

    static final Applied<Boolean> EXTENDED_TYPES =
            KEYS.prefixed("extendedTypesEnabled", onlyTrue(), false)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("clients may create TTL znodes");
    static final Applied<Boolean> EMULATE_353_TTL =
            KEYS.prefixed("emulate353TTLNodes", onlyTrue(), false)
                    .provedBy(NONE)
                    .means("TTL znodes in the format of ZooKeeper 3.5.3 are understood");
    static final Applied<Integer> REAPER_INTERVAL =
            KEYS.raw("znode.container.checkIntervalMs", atLeast(1, "(ms)"), 60_000)
                    .provedBy(START)
                    .means(
                            "interval at which empty containers and expired TTL znodes are looked"
                                    + " for, in ms");
    static final Applied<Integer> REAPER_PER_MINUTE =
            KEYS.raw("znode.container.maxPerMinute", atLeast(1, ""), Integer.MAX_VALUE)
                    .showsDefault("no limit")
                    .provedBy(START)
                    .means(
                            "the most empty containers and expired TTL znodes that are deleted in a"
                                    + " minute");
    static final Applied<Long> REAPER_NEVER_USED =
            KEYS.raw(
                            "znode.container.maxNeverUsedIntervalMs",
                            wholeLong(0, Long.MAX_VALUE, "(ms)"),
                            0L)
                    .with(LOWERS_PROTECTION)
                    .provedBy(START)
                    .means(
                            "a container that never had a child is deleted after this time, in ms;"
                                    + " 0: never");
    static final Applied<Boolean> CLOSE_SESSION_PATHS =
            KEYS.prefixed("closeSessionTxn.enabled", onlyTrue(), true)
                    .provedBy(START)
                    .means("the transaction that closes a session lists its ephemerals");
    static final Applied<Boolean> ENFORCE_QUOTA =
            KEYS.prefixed("enforceQuota", onlyTrue(), false)
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means(
                            "writes beyond a hard quota fail with -125. Clients before ZooKeeper"
                                    + " 3.7 do not know this error");

    private ZnodeKeys() {}

    static TreeConfig tree(Settings settings) {
        boolean extended = settings.get(EXTENDED_TYPES);
        boolean digest = settings.get(StorageKeys.DIGEST);
        return new TreeConfig(
                new TreeOptions(extended, settings.get(EMULATE_353_TTL), digest),
                new PrepareOptions(
                        extended,
                        settings.get(ENFORCE_QUOTA),
                        digest,
                        settings.get(CLOSE_SESSION_PATHS),
                        settings.get(EnsembleKeys.RECONFIG),
                        RequestKeys.txnBytesMax(settings)));
    }

    static ReaperConfig reaper(Settings settings) {
        return new ReaperConfig(
                settings.get(REAPER_INTERVAL),
                settings.get(REAPER_PER_MINUTE),
                settings.get(REAPER_NEVER_USED));
    }
}
