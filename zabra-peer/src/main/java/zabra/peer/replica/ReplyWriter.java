package zabra.peer.replica;

import zabra.peer.exchange.OutputBatch;
import zabra.peer.output.ReplyFrames;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Stat;
import zabra.protocol.txn.Txn;

/** Encodes the replies to requests that went through the replica. One thread. */
final class ReplyWriter {
    private final JuteWriter stats = new JuteWriter();
    private int nextStat;

    /** Where the tree writes the stats of the next transaction that is answered. */
    JuteWriter stats() {
        stats.clearAndShrink(OutputBatch.KEEP_BYTES_MAX);
        nextStat = 0;
        return stats;
    }

    /**
     * The reply to a write, with the {@link #stats} of its transaction. If a part of a multi
     * failed, each part has its own result. A multi that failed as a whole is a {@code Txn.Failed},
     * and its error is in the header.
     */
    void write(JuteWriter out, int xid, long zxid, Txn txn) {
        int frame = out.beginFrame();
        ReplyHeader.write(out, xid, zxid, txn instanceof Txn.Failed(int error) ? error : 0);
        if (txn instanceof Txn.Multi multi) {
            writeParts(out, multi);
        } else {
            writeResult(out, txn);
        }
        out.endFrame(frame);
    }

    private void writeParts(JuteWriter out, Txn.Multi multi) {
        boolean failed = multi.isFailed();
        for (Txn part : multi.parts()) {
            if (failed) {
                ReplyFrames.writeFailedPart(out, part instanceof Txn.Failed(int error) ? error : 0);
            } else {
                new MultiHeader(resultType(part), false, 0).write(out);
                writeResult(out, part);
            }
        }
        MultiHeader.END.write(out);
    }

    /** Clients know two results of a create: with a Stat (15) and without (1). */
    static int resultType(Txn txn) {
        return switch (txn.op()) {
            case CREATE_CONTAINER, CREATE_TTL -> OpCode.CREATE2.code();
            default -> txn.op().code();
        };
    }

    /** The body of the result of one operation. It takes the next of the {@link #stats}. */
    void writeResult(JuteWriter out, Txn txn) {
        switch (txn) {
            case Txn.Create create -> {
                out.writeString(create.path());
                if (create.op() == OpCode.CREATE2) {
                    writeStat(out);
                } else {
                    nextStat += Stat.LENGTH;
                }
            }
            case Txn.CreateContainer create -> {
                out.writeString(create.path());
                writeStat(out);
            }
            case Txn.CreateTtl create -> {
                out.writeString(create.path());
                writeStat(out);
            }
            case Txn.SetData change -> {
                if (change.op() == OpCode.RECONFIG) {
                    out.writeSlice(change.data());
                }
                writeStat(out);
            }
            case Txn.SetAcl _ -> writeStat(out);
            case Txn.Delete _,
                    Txn.Check _,
                    Txn.CreateSession _,
                    Txn.CloseSession _,
                    Txn.Failed _,
                    Txn.Multi _ -> {}
        }
    }

    private void writeStat(JuteWriter out) {
        if (nextStat + Stat.LENGTH > stats.position()) {
            throw new IllegalStateException("a committed write was not applied");
        }
        out.writeBytes(stats.array(), nextStat, Stat.LENGTH);
        nextStat += Stat.LENGTH;
    }

    /** The reply repeats the path, even if it is invalid. */
    static void writeSync(JuteWriter out, int xid, long zxid, String path) {
        int frame = out.beginFrame();
        ReplyHeader.write(out, xid, zxid, 0);
        out.writeString(path);
        out.endFrame(frame);
    }
}
