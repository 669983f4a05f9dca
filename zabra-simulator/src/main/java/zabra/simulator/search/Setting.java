package zabra.simulator.search;

import java.util.List;
import zabra.consensus.zab.ZabOptions;
import zabra.peer.ensemble.MemberOptions;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.Tuning;
import zabra.storage.Snapshots;
import zabra.storage.TxnLogOptions;

/** How a schedule differs from the usual ones. */
enum Setting {
    LOCAL_SESSIONS,
    READ_ONLY_MODE,
    /** Servers take a snapshot every few transactions, and a learner that lags gets one. */
    SNAPSHOTS,
    /** A leader runs out of zxids after a few transactions. */
    SHORT_EPOCHS,
    /** One large znode nearly fills the memory of a server, which takes snapshots often. */
    LITTLE_MEMORY,
    /** A leader has room for two or three transactions in progress, and so has a log. */
    SHORT_OF_MEMORY,
    /** Only syncLimit replaces a silent leader, as in ZooKeeper. */
    SLOW_FAILOVER,
    /** Clients go on, and faults end, before a server has noticed a silence. */
    HASTE,
    /** Faults last longer than syncLimit and initLimit. */
    LONG_FAULTS;

    /** Sessions may have timeouts from 1 to 10 seconds. */
    static final int TICK_MILLIS = 500;

    private static final int FAILOVER_MILLIS = 500;
    private static final int FEW = 4;
    private static final MachineOptions.WriterLimits SMALL_QUEUE =
            new MachineOptions.WriterLimits(200, 500);

    static MachineOptions machines(List<Setting> settings) {
        boolean snapshots = settings.contains(SNAPSHOTS);
        return new MachineOptions(
                TICK_MILLIS,
                new MachineOptions.Log(
                        new TxnLogOptions(0, 0, true),
                        settings.contains(SHORT_OF_MEMORY)
                                ? SMALL_QUEUE
                                : MachineOptions.WriterLimits.REAL),
                new MachineOptions.Snapshotting(
                        snapshots ? FEW : settings.contains(LITTLE_MEMORY) ? 2 * FEW : 1_000,
                        Snapshots.Compression.NONE),
                2_000,
                new MachineOptions.Window(snapshots ? 2 : 500, 0),
                new MemberOptions(
                        settings.contains(LOCAL_SESSIONS), true, settings.contains(READ_ONLY_MODE)),
                settings.contains(SHORT_EPOCHS) ? FEW : ZabOptions.COUNTER_MAX,
                memory(settings),
                settings.contains(SLOW_FAILOVER) ? 0 : FAILOVER_MILLIS,
                Tuning.USUAL);
    }

    private static MachineOptions.Memory memory(List<Setting> settings) {
        if (settings.contains(LITTLE_MEMORY)) {
            return MachineOptions.Memory.TIGHT;
        }
        return settings.contains(SHORT_OF_MEMORY)
                ? MachineOptions.Memory.SHORT
                : MachineOptions.Memory.PLENTY;
    }
}
