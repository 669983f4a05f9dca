package zabra.peer.replica;

import java.util.List;
import zabra.peer.exchange.ClientRequest;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.txn.Txn;
import zabra.tree.prepare.KeeperWrites;

/**
 * Answers successful requests that contain ClickHouse Keeper's writes. Their transactions are
 * ordinary multis, so the request tells what each part means. Replica thread only.
 */
final class KeeperReplies {
    private KeeperReplies() {}

    /**
     * Audits the request and appends its reply.
     *
     * @return false if the transaction belongs to another request; nothing is written then
     */
    static boolean answer(
            ClientRequest request,
            Txn.Multi txn,
            long zxid,
            Auditor audit,
            ReplyWriter replies,
            JuteWriter out) {
        List<KeeperWrites.Result> results = KeeperWrites.results(request.op(), request.body(), txn);
        if (results == null) {
            return false;
        }
        audit.answeredInParts(request, index -> results.get(index).parts());
        boolean multi = request.op() == OpCode.MULTI;
        int frame = out.beginFrame();
        ReplyHeader.write(out, request.xid(), zxid, 0);
        for (KeeperWrites.Result result : results) {
            Txn part = result.parts().getLast();
            OpCode op = result.keeperOp();
            if (multi) {
                int type = op == null ? ReplyWriter.resultType(part) : op.code();
                new MultiHeader(type, false, 0).write(out);
            }
            if (op == OpCode.CREATE_IF_NOT_EXISTS && part instanceof Txn.Check existing) {
                out.writeString(existing.path());
            } else {
                replies.writeResult(out, part);
            }
        }
        if (multi) {
            MultiHeader.END.write(out);
        }
        out.endFrame(frame);
        return true;
    }
}
