package zabra.peer.read;

import java.util.List;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.output.EventBlock;
import zabra.protocol.Acl;
import zabra.protocol.Effect;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.Layout;
import zabra.protocol.MarshallingException;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;
import zabra.tree.acl.AclChecks;
import zabra.tree.acl.Acls;

/**
 * Estimates the size of a reply without building it. For reads the caller holds either side of the
 * tree lock.
 */
public final class ReplySizes {
    /** No reply of this size or more is made. */
    public static final long TOO_LARGE = Integer.MAX_VALUE;

    /** The size of a multiRead that exceeds a limit. */
    static final long FORBIDDEN = Long.MAX_VALUE;

    /**
     * The most znodes that Keeper's multiRead may visit. Writes wait meanwhile, and followers
     * replace a leader that commits nothing for two seconds.
     */
    public static final int KEEPER_VISITS_MAX = 500_000;

    /** Listing so many names without a filter takes as long as one visit. */
    private static final int NAMES_PER_VISIT = 16;

    /** A header and a stat. */
    private static final int FIXED_BYTES = 96;

    /** About a tenth of a millisecond of work. */
    private static final int STEPS_MAX = 1_000;

    private final DataTree tree;
    private final Acls acls;
    private final MemoryBudget budget;

    ReplySizes(DataTree tree, Acls acls, MemoryBudget budget) {
        this.tree = tree;
        this.acls = acls;
        this.budget = budget;
    }

    /** Whether the reply is no longer than the request that wrote the znode. */
    public static boolean isAtMostOneZnode(OpCode op) {
        return op != null && (op.effect() == Effect.Read.DATA || op.effect() == Effect.Read.STAT);
    }

    /** The reply to a write or a sync repeats paths, and has stats. 0 for a small one. */
    public static long ofWrite(OpCode op, JuteReader request, ReadBuffers scratch) {
        int length = request.remaining();
        if (length <= MemoryLimits.SMALL_BYTES) {
            return 0;
        }
        return op.layout() == Layout.PARTS
                ? length
                : Math.clamp(preview(request, scratch).readInt(), 0, length);
    }

    private static JuteReader preview(JuteReader request, ReadBuffers scratch) {
        return scratch.preview.wrap(request.array(), request.position(), request.remaining());
    }

    /**
     * @param request positioned at the record; it is not moved
     */
    public long ofRead(
            long sessionId,
            OpCode op,
            JuteReader request,
            List<Id> identities,
            ReadBuffers scratch) {
        JuteReader in = preview(request, scratch);
        scratch.steps = 0;
        try {
            return switch ((Effect.Read) op.effect()) {
                case DATA, CHILDREN -> FIXED_BYTES + content(op, in, identities, scratch);
                case PARTS ->
                        multiRead(in, identities, scratch, budget.limits().multiReadBytesMax(), 0);
                case ACL ->
                        FIXED_BYTES
                                + (find(in, identities, scratch)
                                        ? HeapBytes.ofAcl(scratch.view.acl())
                                        : 0);
                case STAT, DESCENDANT_COUNT -> {
                    find(in, identities, scratch);
                    yield FIXED_BYTES;
                }
                case EPHEMERALS -> {
                    scratch.steps = tree.ephemeralCount(sessionId);
                    yield FIXED_BYTES + tree.ephemeralPathBytes(sessionId, prefix(in));
                }
                case IDENTITIES -> HeapBytes.ofIdentities(identities);
                case RESTORES_WATCHES -> {
                    scratch.steps = Long.MAX_VALUE;
                    yield missedEvents(in);
                }
                case ADDS_WATCH, CHECKS_WATCHES, REMOVES_WATCHES -> FIXED_BYTES;
            };
        } catch (MarshallingException e) {
            return FIXED_BYTES;
        }
    }

    /**
     * ClickHouse cannot split a multiRead, so the default of {@code multiRead.maxResponseBytes} is
     * not for it. A reply beyond that counts as much work, so that only the lane estimates it.
     */
    public long ofKeeperMultiRead(JuteReader request, List<Id> identities, ReadBuffers scratch) {
        long max = budget.limits().multiReadBytesMax();
        scratch.steps = 0;
        long bytes =
                multiRead(
                        preview(request, scratch),
                        identities,
                        scratch,
                        max == MemoryLimits.MULTI_READ_BYTES_DEFAULT ? 0 : max,
                        Math.max(KEEPER_VISITS_MAX, budget.limits().multiReadOpsMax()));
        if (exceeds(bytes, max)) {
            scratch.steps = Long.MAX_VALUE;
        }
        return bytes;
    }

    /** Whether the read that was just estimated may be much work. */
    public static boolean isMuchWork(ReadBuffers scratch) {
        return scratch.steps > STEPS_MAX;
    }

    private boolean find(JuteReader in, List<Id> identities, ReadBuffers scratch) {
        int length = pathLength(in);
        int offset = in.position();
        in.skip(length);
        boolean found = tree.find(in.array(), offset, length, scratch.view);
        scratch.steps += found ? AclChecks.comparisons(scratch.view.acl(), identities) : 1;
        return found;
    }

    /** The data, or the names of the children with their lengths. */
    private long content(OpCode op, JuteReader in, List<Id> identities, ReadBuffers scratch) {
        ZnodeView view = scratch.view;
        boolean found = find(in, identities, scratch);
        in.skip(1);
        boolean filters = op == OpCode.FILTERED_LIST && in.readByte() != KeeperReads.ALL;
        scratch.visits++;
        if (op == OpCode.EXISTS
                || !found
                || !scratch.checks.allows(acls, view.acl(), Acl.READ, identities)) {
            return 0;
        }
        if (op == OpCode.FILTERED_LIST) {
            scratch.steps += tree.hasLongAcls() ? STEPS_MAX : view.childCount();
        }
        if (op == OpCode.GET_DATA) {
            return Math.max(0, view.dataLength());
        }
        scratch.visits += filters ? view.childCount() : view.childCount() / NAMES_PER_VISIT;
        return ofChildren(view);
    }

    static long ofChildren(ZnodeView view) {
        return view.childNameBytes() + (long) Integer.BYTES * view.childCount();
    }

    /**
     * A limit of 0 is none. A single part costs no more than its own request, so it may always
     * visit its znodes.
     */
    private long multiRead(
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch,
            long bytesMax,
            long visitsMax) {
        scratch.visits = 0;
        long parts = 0;
        long bytes = 0;
        try {
            for (MultiHeader header = MultiHeader.read(in);
                    !header.done();
                    header = MultiHeader.read(in)) {
                bytes += content(OpCode.of(header.type()), in, identities, scratch);
                parts++;
                if (exceeds(parts, budget.limits().multiReadOpsMax())
                        || exceeds(bytes, bytesMax)
                        || (parts > 1 && exceeds(scratch.visits, visitsMax))) {
                    return FORBIDDEN;
                }
            }
        } catch (MarshallingException e) {
            // The parts before the malformed one are read, too.
        }
        return bytes + FIXED_BYTES * (parts + 1);
    }

    private static boolean exceeds(long value, long limit) {
        return limit > 0 && value > limit;
    }

    /** Each watch of the first three lists may have fired. */
    private static long missedEvents(JuteReader in) {
        long bytes = FIXED_BYTES;
        in.readLong();
        for (int list = 0; list < 3; list++) {
            for (int left = in.readInt(); left > 0; left--) {
                int length = pathLength(in);
                in.skip(length);
                bytes += EventBlock.FRAME_BYTES + length;
            }
        }
        return bytes;
    }

    /** Reads the length of a path, which must not be null. */
    static int pathLength(JuteReader in) {
        int length = in.readLength();
        if (length < 0) {
            throw new MarshallingException("null path");
        }
        return length;
    }

    /** The prefix that a getEphemerals asks for; empty for all paths. */
    static String prefix(JuteReader in) {
        String prefix = in.readString();
        return prefix == null || prefix.isBlank() ? "" : prefix;
    }
}
