package zabra.threads;

import java.nio.ByteBuffer;
import zabra.peer.durable.DurableSteps;
import zabra.peer.durable.LogWriter;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.server.run.DiskStats;
import zabra.server.run.Fatal;
import zabra.server.run.JournalThread;
import zabra.storage.LogRoom;
import zabra.storage.SimulatedDisk;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;

/** A transaction log in memory, and transactions for it. */
final class MemoryLog {
    private static final int TXN_BYTES = 32;
    private static final int ZXID_OFFSET = 12;

    private MemoryLog() {}

    static TxnLog create() {
        return new TxnLog(new SimulatedDisk(), new TxnLogOptions(0, 0, true));
    }

    static LogRoom room() {
        SimulatedDisk disk = new SimulatedDisk();
        return new Snapshots(disk, disk, Snapshots.Compression.NONE).room().log();
    }

    /** A log thread that is asked for no durable step. */
    static JournalThread thread(Fatal fatal) {
        TxnLog log = create();
        DurableSteps unused = new DurableSteps(log, null, null, null, null, null, false, null);
        return new JournalThread(log, room(), unused, Long.MAX_VALUE, new DiskStats(), fatal);
    }

    /** Passes one transaction to the log thread, as the replica does. */
    static void flush(LogWriter writer, long zxid) {
        writer.append(
                new Proposal(
                        zxid, ByteBuffer.allocate(TXN_BYTES).putLong(ZXID_OFFSET, zxid).array()));
        writer.flush();
    }
}
