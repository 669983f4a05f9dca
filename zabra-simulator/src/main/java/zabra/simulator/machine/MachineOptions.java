package zabra.simulator.machine;

import java.util.List;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.ZabOptions;
import zabra.peer.PeerOptions;
import zabra.peer.durable.LogWriter;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.Extensions;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.protocol.quorum.LeaderPreference;
import zabra.simulator.check.Checks;
import zabra.simulator.world.Dice;
import zabra.storage.Snapshots;
import zabra.storage.TxnLogOptions;
import zabra.tree.TreeOptions;
import zabra.tree.prepare.PrepareOptions;

/**
 * How the machines of one simulation are set up.
 *
 * @param tickMillis the servers' time unit
 * @param log how the log is written
 * @param syncMicrosMax the usual most that a sync takes; one in two hundred takes up to a hundred
 *     times as long
 * @param window small, so that logs and snapshots are sent
 * @param clients how members treat clients
 * @param lastCounter of an epoch: small in some, so that leaders change to the next
 * @param memory of each server
 * @param failoverMillis silence after which a leader is replaced; 0 for syncLimit
 */
public record MachineOptions(
        int tickMillis,
        Log log,
        Snapshotting snapshots,
        long syncMicrosMax,
        Window window,
        MemberOptions clients,
        long lastCounter,
        Memory memory,
        int failoverMillis,
        Tuning tuning) {

    /** With TTL znodes. */
    public static final TreeOptions TREE = new TreeOptions(true, false, true);

    /** The data of the znode that nearly fills a {@link Memory#TIGHT} budget. */
    public static final int LARGE_BYTES = 32 << 10;

    private static final long TIGHT_BUDGET_BYTES = 2 * LARGE_BYTES;

    private static final long SMALL_BUDGET_BYTES = 2L << 20;

    /** How much memory a server has. */
    public enum Memory {
        PLENTY,
        /** Writes often wait at the leader, and replies for their sockets. Any tree fits. */
        SHORT,
        /** The same, but one large znode fits only once: its old version in a snapshot does not. */
        TIGHT,
        /** A real server's shares of a budget that a few greedy clients fill in seconds. */
        SMALL
    }

    /**
     * A server's place in the ensemble.
     *
     * @param membership null for a server alone; as its configuration has it, so it names the
     *     server
     * @param changes whether clients may change it
     */
    public record Place(long sid, Membership membership, boolean changes) {
        /** The server, as its configuration has it. */
        Member self() {
            return membership.members().get(sid);
        }

        /**
         * @param current the membership that is in force when it starts
         */
        ZabOptions options(
                MachineOptions options, Membership current, LeaderPreference preference) {
            Tuning tuning = options.tuning;
            return new ZabOptions(
                    sid,
                    current,
                    new ZabOptions.Reconfig(changes, tuning.votersMin(), false),
                    new ZabOptions.Timing(
                            options.tickMillis,
                            tuning.timers().initLimit(),
                            tuning.timers().syncLimit(),
                            tuning.timers().electionWaitMillis(),
                            options.failoverMillis),
                    new ZabOptions.Sync(
                            options.window.txns,
                            options.window.bytes,
                            tuning.transfers().windowHeapBytesMax(),
                            tuning.transfers().alwaysSnapshot()),
                    options.lastCounter,
                    preference);
        }
    }

    /** A leader keeps at least this many transactions in memory, and more up to that size. */
    public record Window(int txns, long bytes) {}

    /**
     * @param count transactions between snapshots, roughly; small, so that there are many
     */
    public record Snapshotting(int count, Snapshots.Compression compression) {}

    /** How the files of the log grow, and when its writer syncs. */
    public record Log(TxnLogOptions files, WriterLimits writer) {}

    /**
     * Simulated transactions are too small to reach the limits of a real server, so some seeds have
     * lower ones.
     *
     * @param syncBytesMax the most bytes per sync
     * @param queuedBytesMax the disk is behind when about this much heap waits for it
     */
    public record WriterLimits(int syncBytesMax, long queuedBytesMax) {
        /** Those of a real server. */
        public static final WriterLimits REAL =
                new WriterLimits(LogWriter.SYNC_BYTES_MAX, Long.MAX_VALUE);

        private static WriterLimits draw(Dice dice) {
            return new WriterLimits(
                    dice.oneIn(3) ? dice.between(200, 4_000) : REAL.syncBytesMax,
                    dice.oneIn(3) ? dice.between(500L, 20_000L) : REAL.queuedBytesMax);
        }
    }

    /** As the dice say. */
    public static MachineOptions draw(Dice dice) {
        int tickMillis = dice.between(200, 1000);
        int snapCount = dice.between(20, 400);
        return new MachineOptions(
                tickMillis,
                new Log(
                        new TxnLogOptions(
                                dice.oneIn(3) ? 0 : dice.between(4096L, 65_536L),
                                dice.oneIn(3) ? dice.between(2000L, 50_000L) : 0,
                                true),
                        WriterLimits.draw(dice.named("writer"))),
                new Snapshotting(
                        snapCount,
                        dice.oneIn(4) ? Snapshots.Compression.GZ : Snapshots.Compression.NONE),
                dice.between(200L, 20_000L),
                new Window(
                        dice.between(2, 500), dice.oneIn(2) ? 8L << 20 : dice.between(0L, 10_000L)),
                new MemberOptions(dice.oneIn(4), !dice.oneIn(4), dice.oneIn(2)),
                dice.oneIn(5) ? dice.between(20L, 2_000L) : ZabOptions.COUNTER_MAX,
                dice.named("memory").oneIn(3) ? Memory.SHORT : Memory.PLENTY,
                dice.named("failover").pick(List.of(0, 300, 500, 500, 1000)),
                Tuning.draw(dice.named("tuning")));
    }

    /** Lets local sessions create ephemeral znodes, which locks need. */
    public MachineOptions withEphemerals() {
        MemberOptions upgrading =
                new MemberOptions(clients.localSessions(), true, clients.readOnly());
        return with(upgrading, failoverMillis, tuning);
    }

    /** For a server that offers no heartbeats, like ZooKeeper. */
    public MachineOptions withoutFailover() {
        return with(clients, 0, tuning);
    }

    /** The settings that suit an ensemble with the fast failover, or with ZooKeeper's timing. */
    public MachineOptions withTiming(boolean fast) {
        return with(
                clients, failoverMillis, fast ? tuning.withTwoVoters() : tuning.withShortLimits());
    }

    /** For a test whose planted bug needs the usual settings. */
    public MachineOptions withUsualTuning() {
        return with(clients, failoverMillis, Tuning.USUAL);
    }

    /** Memory is small, and no other setting refuses, delays or disconnects a client. */
    public MachineOptions forGreed() {
        return new MachineOptions(
                tickMillis,
                new Log(new TxnLogOptions(0, 0, true), WriterLimits.REAL),
                new Snapshotting(10 * snapshots.count, Snapshots.Compression.NONE),
                syncMicrosMax,
                window,
                withEphemerals().clients,
                ZabOptions.COUNTER_MAX,
                Memory.SMALL,
                failoverMillis,
                Tuning.USUAL);
    }

    private MachineOptions with(MemberOptions sessions, int failover, Tuning tuned) {
        return new MachineOptions(
                tickMillis,
                log,
                snapshots,
                syncMicrosMax,
                window,
                sessions,
                lastCounter,
                memory,
                failover,
                tuned);
    }

    /**
     * Whether a new leader can leave all clients connected. A real epoch does not end within
     * seconds, and a server that gets a snapshot disconnects its clients.
     */
    public boolean keepsClients() {
        return lastCounter == ZabOptions.COUNTER_MAX && !tuning.transfers().alwaysSnapshot();
    }

    /** After this time, a server that no quorum needs has given up each silent connection. */
    public long limitsMillis() {
        return (long) tickMillis * (tuning.timers().initLimit() + tuning.timers().syncLimit());
    }

    /**
     * How many times a byte counts in the queue of the log. A server derives the size of that queue
     * from its memory budget, and a budget for so small a queue would have no room for the tree.
     */
    long queueWeight() {
        long realBytesMax = new MemoryBudget(memoryLimits()).of(MemoryKind.LOG).max();
        return Math.max(1, realBytesMax / log.writer.queuedBytesMax);
    }

    /** With room for two or three transactions in progress. */
    private static MemoryLimits little(long budgetBytes) {
        return new MemoryLimits(
                budgetBytes, 8 << 10, 64 << 10, MemoryLimits.IDENTITY_BYTES_DEFAULT, 0, 0);
    }

    private MemoryLimits memoryLimits() {
        return switch (memory) {
            case PLENTY -> PeerOptions.defaults(tickMillis).memory();
            case SHORT -> little(1L << 30);
            case TIGHT -> little(TIGHT_BUDGET_BYTES);
            case SMALL ->
                    new MemoryLimits(
                            SMALL_BUDGET_BYTES,
                            MemoryLimits.workingPartOf(SMALL_BUDGET_BYTES),
                            SMALL_BUDGET_BYTES,
                            MemoryLimits.IDENTITY_BYTES_DEFAULT,
                            0,
                            0);
        };
    }

    /**
     * @param zab null for a single server
     */
    ServerSettings settings(ZabOptions zab, LiveSettings live, Checks checks) {
        return new ServerSettings(
                zab,
                clients,
                new PeerOptions(
                        live.replica(tickMillis, snapshots.count),
                        live.requestLimits(checks.isLoginRequired()),
                        live.admission(tickMillis),
                        live.throttle(),
                        memoryLimits(),
                        new Extensions.Options(true, checks.linearizablePaths())),
                new PrepareOptions(
                        TREE.extendedTypes(),
                        tuning.writes().enforceQuota(),
                        TREE.digest(),
                        tuning.writes().closeSessionPaths(),
                        zab != null && zab.reconfig().enabled(),
                        PrepareOptions.TXN_BYTES_MAX_DEFAULT),
                TREE,
                tuning.network(tickMillis),
                live.admitsOnlyListed());
    }
}
