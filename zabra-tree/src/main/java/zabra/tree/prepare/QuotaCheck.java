package zabra.tree.prepare;

import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.tree.DataTree;
import zabra.tree.Quotas;

/**
 * Whether there is room for what a write adds: in the server's memory, and in a hard quota. A quota
 * is compared with the applied usage, so writes prepared together, or in one multi, can overshoot;
 * limits that cannot be read refuse nothing.
 *
 * <p>A server without memory answers {@link ErrorCode#SYSTEMERROR}. Every client library knows that
 * code, and none repeats the request by itself. {@link ErrorCode#QUOTAEXCEEDED} ends the connection
 * thread of clients that are older than the code, so only who configures quotas gets it.
 */
final class QuotaCheck {
    private final DataTree tree;
    private final boolean enforced;
    private boolean full;

    QuotaCheck(DataTree tree, boolean enforced) {
        this.tree = tree;
        this.enforced = enforced;
    }

    /** Whether the server has no memory for more, whatever the quotas say. */
    void setFull(boolean isFull) {
        full = isFull;
    }

    /** {@link ErrorCode#OK}, or why the znode cannot be created. */
    ErrorCode ofCreate(String path, int dataLength) {
        if (full) {
            return ErrorCode.SYSTEMERROR;
        }
        return ofQuota(path, 1, dataLength);
    }

    /**
     * {@link ErrorCode#OK}, or why the data cannot be set. A quota refuses also a write that
     * shrinks the data where it leaves too much.
     */
    ErrorCode ofSetData(String path, int lengthChange) {
        if (full && lengthChange > 0) {
            return ErrorCode.SYSTEMERROR;
        }
        return lengthChange == 0 ? ErrorCode.OK : ofQuota(path, 0, lengthChange);
    }

    /** {@link ErrorCode#OK}, or why the ACL cannot be set. */
    ErrorCode ofSetAcl(List<Acl> acl) {
        return full && !tree.hasAcl(acl) ? ErrorCode.SYSTEMERROR : ErrorCode.OK;
    }

    private ErrorCode ofQuota(String path, int countChange, int lengthChange) {
        return !enforced || allows(path, countChange, lengthChange)
                ? ErrorCode.OK
                : ErrorCode.QUOTAEXCEEDED;
    }

    private boolean allows(String path, int countChange, int lengthChange) {
        Quotas quotas = tree.quotas();
        String covering = quotas.covering(path);
        if (covering == null) {
            return true;
        }
        Quotas.Limits limits = quotas.limits(covering);
        Quotas.Usage usage = quotas.usage(covering);
        if (limits == null || usage == null) {
            return true;
        }
        return (countChange == 0 || isWithin(usage.count() + countChange, limits.countHard()))
                && (lengthChange == 0
                        || isWithin(usage.bytes() + lengthChange, limits.bytesHard()));
    }

    private static boolean isWithin(long value, long limit) {
        return limit < 0 || value <= limit;
    }
}
