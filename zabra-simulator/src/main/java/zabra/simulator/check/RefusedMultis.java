package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** A multi that a limit or a rule refuses gets the error in one of its parts, as in ZooKeeper. */
final class RefusedMultis {
    private static final Set<Integer> ERRORS =
            Set.of(ErrorCode.NOAUTH.code(), ErrorCode.SYSTEMERROR.code());

    private RefusedMultis() {}

    /**
     * The error with which the server has refused the whole request; otherwise that of the header.
     *
     * @param logged the transaction with the reply's zxid; null if that cannot be the request's
     */
    static int errorOf(Operation operation, ReplyHeader header, JuteReader body, LoggedTxn logged) {
        if (operation.op() != OpCode.MULTI || operation.request().parts.isEmpty()) {
            return header.error();
        }
        if (ERRORS.contains(header.error())) {
            throw new Violation(RepliesMatchRequests.RULE, operation + " got " + header);
        }
        List<Integer> errors = new ArrayList<>();
        JuteReader in = new JuteReader().wrap(body.array(), body.position(), body.remaining());
        while (in.remaining() > 0 && MultiHeader.read(in).type() == -1 && in.remaining() > 0) {
            errors.add(in.readInt());
        }
        int error = errors.stream().filter(code -> code != 0).findFirst().orElse(0);
        boolean refused =
                ERRORS.contains(error)
                        && errors.size() == operation.request().parts.size()
                        && !hasFailedInHistory(operation, logged, error);
        return refused ? error : header.error();
    }

    private static boolean hasFailedInHistory(Operation operation, LoggedTxn logged, int error) {
        return logged != null
                && logged.sessionId() == operation.session().id()
                && logged.cxid() == operation.xid()
                && logged.txn() instanceof Txn.Multi(List<Txn> parts)
                && parts.contains(new Txn.Failed(error));
    }
}
