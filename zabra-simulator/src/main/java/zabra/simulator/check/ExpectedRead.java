package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;

/** The reply that docs/semantics.md gives to a read, in the state of the reply's zxid. */
record ExpectedRead(Model model, Operation operation) {
    private static final int ALL_CHILDREN = 0;
    private static final int EPHEMERAL_CHILDREN = 2;

    Answer answer() {
        return read(operation.request());
    }

    private Answer read(RequestBody request) {
        return switch (request.op) {
            case SYNC -> Answer.ok(request.path);
            case MULTI_READ -> multiRead(request.parts);
            case ADD_WATCH -> Answer.ok(0);
            case SET_WATCHES, SET_WATCHES2 -> Answer.ok();
            case WHO_AM_I -> whoAmI();
            case GET_EPHEMERALS ->
                    Answer.ok(
                            new Answer.Names(
                                    model
                                            .ephemerals(operation.session().id(), operation.zxid())
                                            .stream()
                                            .filter(path -> path.startsWith(request.path))
                                            .filter(path ->
                                                    model.rules(operation.zxid())
                                                            .allowsStat(
                                                                    path, operation.identities()))
                                            .toList()));
            default -> readZnode(request);
        };
    }

    private Answer readZnode(RequestBody request) {
        Znode znode = find(request.path);
        if (!znode.exists()) {
            return Answer.of(ErrorCode.NONODE);
        }
        if (!may(znode, request.op == OpCode.GET_ACL ? Acl.READ | Acl.ADMIN : Acl.READ)) {
            return Answer.of(ErrorCode.NOAUTH);
        }
        return switch (request.op) {
            case EXISTS -> Answer.ok(znode.stat());
            case GET_DATA -> Answer.ok(new Answer.Data(znode.data()), znode.stat());
            case GET_CHILDREN -> Answer.ok(new Answer.Names(children(request.path)));
            case GET_CHILDREN2, FILTERED_LIST -> list(request, znode);
            case GET_ALL_CHILDREN_NUMBER ->
                    Answer.ok(model.descendants(request.path, operation.zxid()).size());
            case GET_ACL ->
                    Answer.ok(
                            new Answer.AclEntries(
                                    may(znode, Acl.ADMIN)
                                            ? znode.acl()
                                            : Permissions.masked(znode.acl())),
                            znode.stat());
            default -> throw new IllegalArgumentException("the model has no " + request.op);
        };
    }

    private Answer list(RequestBody request, Znode parent) {
        List<String> names = children(request.path);
        if (request.number != ALL_CHILDREN) {
            List<String> chosen = new ArrayList<>();
            for (String name : names) {
                Znode child = find(Paths.child(request.path, name));
                if (!may(child, Acl.READ)) {
                    return Answer.of(ErrorCode.NOAUTH);
                }
                if ((child.owner() != 0) == (request.number == EPHEMERAL_CHILDREN)) {
                    chosen.add(name);
                }
            }
            names = chosen;
        }
        return Answer.ok(new Answer.Names(names), parent.stat());
    }

    private Answer multiRead(List<RequestBody> parts) {
        List<Object> fields = new ArrayList<>();
        for (RequestBody part : parts) {
            Answer result = readZnode(part);
            int error = result.error().code();
            if (result.isOk() || operation.connection().hasKeeperForm()) {
                fields.add(new MultiHeader(part.op.code(), false, error));
                fields.addAll(result.fields());
            } else {
                fields.add(new MultiHeader(-1, false, error));
                fields.add(error);
            }
        }
        fields.add(MultiHeader.END);
        return new Answer(ErrorCode.OK, fields);
    }

    private Answer whoAmI() {
        List<Object> fields = new ArrayList<>(List.of(operation.identities().size()));
        operation.identities().forEach(id -> fields.add(Permissions.user(id)));
        return new Answer(ErrorCode.OK, fields);
    }

    private Znode find(String path) {
        return model.at(path, operation.zxid());
    }

    private List<String> children(String path) {
        return model.children(path, operation.zxid());
    }

    private boolean may(Znode znode, int permissions) {
        return Permissions.allow(znode.acl(), permissions, operation.identities());
    }
}
