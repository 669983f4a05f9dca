package zabra.simulator.check;

import java.util.List;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Slice;

/** Each of ClickHouse Keeper's requests has the result and the effect that the model expects. */
public final class KeeperRequestsMatchModel implements Check {
    /** The limit that simulated clients give to a recursive remove. */
    public static final int REMOVED_MAX = 4;

    /** Other errors come from the session or the server, not from the tree. */
    private static final List<ErrorCode> OF_THE_TREE =
            List.of(
                    ErrorCode.OK,
                    ErrorCode.NONODE,
                    ErrorCode.NODEEXISTS,
                    ErrorCode.NOTEMPTY,
                    ErrorCode.NOCHILDRENFOREPHEMERALS,
                    ErrorCode.MARSHALLINGERROR,
                    ErrorCode.BADARGUMENTS);

    private final Model model;

    KeeperRequestsMatchModel(Model model) {
        this.model = model;
    }

    @Override
    public void completed(Operation operation) {
        if (operation.op().isOfKeeper()
                && OF_THE_TREE.contains(ErrorCode.of(operation.error()))
                && (operation.error() != expected(operation).code()
                        || (operation.isOk() && !hasEffect(operation)))) {
            throw new Violation(
                    "Keeper's requests match the model",
                    operation + ", expected " + expected(operation));
        }
    }

    private ErrorCode expected(Operation operation) {
        String path = operation.path();
        long before = operation.isWrite() ? operation.zxid() - 1 : operation.zxid();
        boolean exists = model.at(path, before).exists();
        Model.Znode parent = model.at(Paths.parent(path), before);
        return switch (operation.op()) {
            case CHECK_NOT_EXISTS -> exists ? ErrorCode.NODEEXISTS : ErrorCode.OK;
            case REMOVE_RECURSIVE ->
                    model.subtreeSize(path, before) > REMOVED_MAX
                            ? ErrorCode.NOTEMPTY
                            : ErrorCode.OK;
            case CREATE_IF_NOT_EXISTS ->
                    parent.owner() != 0
                            ? ErrorCode.NOCHILDRENFOREPHEMERALS
                            : parent.exists() || Paths.parent(path).equals(Paths.ROOT)
                                    ? ErrorCode.OK
                                    : ErrorCode.NONODE;
            default -> exists ? ErrorCode.OK : ErrorCode.NONODE;
        };
    }

    private boolean hasEffect(Operation operation) {
        String path = operation.path();
        long zxid = operation.zxid();
        Model.Znode before = model.at(path, zxid - 1);
        Model.Znode after = model.at(path, zxid);
        return switch (operation.op()) {
            case CHECK_NOT_EXISTS, REMOVE_RECURSIVE -> model.subtreeSize(path, zxid) == 0;
            case CREATE_IF_NOT_EXISTS ->
                    path.equals(operation.resultPath())
                            && (before.exists()
                                    ? after.equals(before)
                                    : Slice.of(operation.data()).equals(after.data()));
            default ->
                    operation
                            .children()
                            .equals(
                                    model.children(path, zxid).stream()
                                            .filter(name ->
                                                    model.at(Paths.child(path, name), zxid).owner()
                                                            == 0)
                                            .toList());
        };
    }
}
