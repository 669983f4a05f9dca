package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * What docs/semantics.md says of one write, if it has the zxid and the time of a given transaction:
 * its reply and its effect. The paths and flags of the request must be valid.
 */
final class ExpectedWrite {
    private final Model model;
    private final Operation operation;
    private final List<Id> identities;
    private final LoggedTxn txn;
    private final Effect effect;
    private final Answer answer;
    private boolean failed;

    ExpectedWrite(Model model, Operation operation, LoggedTxn txn) {
        this.model = model;
        this.operation = operation;
        this.identities = operation.identities();
        this.txn = txn;
        this.effect = new Effect(model, txn.zxid(), txn.timeMillis());
        RequestBody request = operation.request();
        this.answer = request.op == OpCode.MULTI ? multi(request.parts) : write(request, txn.txn());
        failed |= !answer.isOk();
    }

    /** Whether the transaction can be the one of this request. */
    static boolean became(Model model, Operation operation, LoggedTxn txn) {
        if (txn.sessionId() != operation.session().id() || txn.cxid() != operation.xid()) {
            return false;
        }
        OpCode op = operation.op();
        return txn.txn().op() == (op.isOfKeeper() ? OpCode.MULTI : op)
                && (op == OpCode.RECONFIG
                        || op == OpCode.CLOSE_SESSION
                        || new ExpectedWrite(model, operation, txn).hasEffectOfTxn());
    }

    Answer answer() {
        return answer;
    }

    boolean hasEffectOfTxn() {
        return failed == txn.txn().isFailed()
                && (failed || effect.changed.equals(model.effect(txn.zxid()).changed));
    }

    private Answer multi(List<RequestBody> parts) {
        List<Object> fields = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            RequestBody part = parts.get(i);
            Txn logged =
                    txn.txn() instanceof Txn.Multi(List<Txn> all) && i < all.size()
                            ? all.get(i)
                            : null;
            ErrorCode ofSession = errorOfSession(part, logged);
            Answer result = ofSession == null ? write(part, logged) : Answer.of(ofSession);
            if (!result.isOk()) {
                failed = true;
                return failedMulti(parts.size(), i, result.error());
            }
            fields.add(new MultiHeader(hasStat(part) ? 15 : part.op.code(), false, 0));
            fields.addAll(result.fields());
        }
        fields.add(MultiHeader.END);
        return new Answer(ErrorCode.OK, fields);
    }

    /** The model does not know when a session begins to close, so it believes the transaction. */
    private ErrorCode errorOfSession(RequestBody part, Txn logged) {
        if (logged instanceof Txn.Failed(int code)) {
            ErrorCode error = ErrorCode.of(code);
            boolean needsUpgrade =
                    part.isEphemeral() && !model.isGlobal(txn.sessionId(), txn.zxid());
            if (error == ErrorCode.SESSIONEXPIRED
                    || (error == ErrorCode.EPHEMERALONLOCALSESSION && needsUpgrade)) {
                return error;
            }
        }
        return null;
    }

    private static Answer failedMulti(int count, int failedPart, ErrorCode error) {
        List<Object> fields = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ErrorCode later = i == failedPart ? error : ErrorCode.RUNTIMEINCONSISTENCY;
            int code = i < failedPart ? 0 : later.code();
            fields.add(new MultiHeader(-1, false, code));
            fields.add(code);
        }
        fields.add(MultiHeader.END);
        return new Answer(ErrorCode.OK, fields);
    }

    private static boolean hasStat(RequestBody create) {
        return create.op == OpCode.CREATE2
                || create.op == OpCode.CREATE_CONTAINER
                || create.op == OpCode.CREATE_TTL;
    }

    /** Whether a full tree may refuse this request. */
    private boolean mayGrow(RequestBody request) {
        return switch (request.op) {
            case DELETE, CHECK, CHECK_NOT_EXISTS, REMOVE_RECURSIVE -> false;
            case SET_DATA -> {
                Znode znode = effect.find(request.path);
                yield znode.exists()
                        && request.data != null
                        && request.data.length() > znode.stat().dataLength();
            }
            default -> true;
        };
    }

    private Answer write(RequestBody request, Txn logged) {
        if (model.treeWasFull()
                && logged instanceof Txn.Failed(int code)
                && code == ErrorCode.SYSTEMERROR.code()
                && mayGrow(request)) {
            return Answer.of(ErrorCode.SYSTEMERROR);
        }
        return switch (request.op) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> create(request);
            case DELETE -> delete(request);
            case SET_DATA -> setData(request);
            case SET_ACL -> setAcl(request);
            case CHECK -> Answer.of(access(request, Acl.READ));
            case CREATE_IF_NOT_EXISTS -> {
                Answer created = create(request);
                yield created.error() == ErrorCode.NODEEXISTS ? Answer.ok(request.path) : created;
            }
            case CHECK_NOT_EXISTS ->
                    Answer.of(
                            switch (access(request, Acl.READ)) {
                                case OK -> ErrorCode.NODEEXISTS;
                                case NOAUTH -> ErrorCode.NOAUTH;
                                default -> ErrorCode.OK;
                            });
            case REMOVE_RECURSIVE -> removeRecursive(request);
            default -> throw new IllegalArgumentException("the model has no " + request.op);
        };
    }

    private ErrorCode access(String path, int permission) {
        Znode znode = effect.find(path);
        if (!znode.exists()) {
            return ErrorCode.NONODE;
        }
        return Permissions.allow(znode.acl(), permission, identities)
                ? ErrorCode.OK
                : ErrorCode.NOAUTH;
    }

    private ErrorCode access(RequestBody request, int permission) {
        ErrorCode error = access(request.path, permission);
        return error == ErrorCode.OK ? version(request) : error;
    }

    private ErrorCode version(RequestBody request) {
        Znode znode = effect.find(request.path);
        if (!znode.exists()) {
            return ErrorCode.NONODE;
        }
        int version =
                request.op == OpCode.SET_ACL ? znode.stat().aversion() : znode.stat().version();
        return request.number == -1 || request.number == version
                ? ErrorCode.OK
                : ErrorCode.BADVERSION;
    }

    private Answer create(RequestBody request) {
        List<Acl> acl = Permissions.stored(request.acl, identities);
        String parentPath = Paths.parent(request.path);
        ErrorCode error = acl == null ? ErrorCode.INVALIDACL : access(parentPath, Acl.CREATE);
        if (error != ErrorCode.OK) {
            return Answer.of(error);
        }
        Znode parent = effect.find(parentPath);
        String path = request.path;
        if (request.isSequential()) {
            path += Long.toString(10_000_000_000L + parent.childCounter()).substring(1);
        }
        if (effect.find(path).exists()) {
            return Answer.of(ErrorCode.NODEEXISTS);
        }
        if (parent.owner() != 0) {
            return Answer.of(ErrorCode.NOCHILDRENFOREPHEMERALS);
        }
        effect.create(
                path,
                request.data,
                acl,
                request.isEphemeral() ? operation.session().id() : 0,
                request.op == OpCode.CREATE_CONTAINER ? Znode.CONTAINER : request.ttlMillis);
        return hasStat(request) ? Answer.ok(path, effect.find(path).stat()) : Answer.ok(path);
    }

    private Answer delete(RequestBody request) {
        ErrorCode error = access(Paths.parent(request.path), Acl.DELETE);
        error = error == ErrorCode.OK ? version(request) : error;
        if (error != ErrorCode.OK) {
            return Answer.of(error);
        }
        if (effect.find(request.path).stat().numChildren() > 0) {
            return Answer.of(ErrorCode.NOTEMPTY);
        }
        effect.delete(request.path);
        return Answer.ok();
    }

    private Answer setData(RequestBody request) {
        ErrorCode error = access(request, Acl.WRITE);
        if (error != ErrorCode.OK) {
            return Answer.of(error);
        }
        effect.setData(request.path, request.data);
        return Answer.ok(effect.find(request.path).stat());
    }

    private Answer setAcl(RequestBody request) {
        List<Acl> acl = Permissions.stored(request.acl, identities);
        ErrorCode error = acl == null ? ErrorCode.INVALIDACL : access(request, Acl.ADMIN);
        if (error != ErrorCode.OK) {
            return Answer.of(error);
        }
        effect.setAcl(request.path, acl);
        return Answer.ok(effect.find(request.path).stat());
    }

    private Answer removeRecursive(RequestBody request) {
        List<String> paths = effect.subtree(request.path);
        if (access(Paths.parent(request.path), Acl.DELETE) == ErrorCode.NOAUTH
                || paths.stream().anyMatch(path -> access(path, Acl.DELETE) != ErrorCode.OK)) {
            return Answer.of(ErrorCode.NOAUTH);
        }
        if (paths.size() > request.number) {
            return Answer.of(ErrorCode.NOTEMPTY);
        }
        paths.forEach(effect::delete);
        return Answer.ok();
    }
}
