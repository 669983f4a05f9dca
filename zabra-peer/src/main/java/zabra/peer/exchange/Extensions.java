package zabra.peer.exchange;

import java.util.List;
import zabra.peer.load.RequestClass;
import zabra.protocol.OpCode;

/** What this server offers its clients beyond ZooKeeper. Thread-safe. */
public final class Extensions {
    /**
     * The settings.
     *
     * @param keeper whether it accepts ClickHouse Keeper's requests
     * @param linearizablePaths the subtrees in which reads are linearizable
     */
    public record Options(boolean keeper, List<String> linearizablePaths) {
        public static final Options NONE = new Options(false, List.of());
    }

    private final boolean keeper;
    private final byte[][] linearizable;
    private volatile boolean keeperOnAllVoters;

    public Extensions(Options options, boolean standalone) {
        keeper = options.keeper();
        keeperOnAllVoters = standalone;
        // The reads of a standalone server are always linearizable.
        linearizable =
                standalone
                        ? new byte[0][]
                        : options.linearizablePaths().stream()
                                .map(RequestClass::subtree)
                                .toArray(byte[][]::new);
    }

    public boolean hasKeeper() {
        return keeper;
    }

    public boolean hasKeeperOnAllVoters() {
        return keeper && keeperOnAllVoters;
    }

    public void setKeeperOnAllVoters(boolean all) {
        keeperOnAllVoters = all;
    }

    /** The operation with that code; null if this server does not accept it. */
    public OpCode operation(int code) {
        OpCode op = OpCode.of(code);
        return op == null || (op.isOfKeeper() && !keeper) ? null : op;
    }

    public boolean isLinearizable(RequestClass read) {
        for (byte[] subtree : linearizable) {
            if (read.partsIn(subtree) > 0 || read.listsEphemeralsIn(subtree)) {
                return true;
            }
        }
        return false;
    }
}
