package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import zabra.admin.export.Node;
import zabra.admin.export.NodeJson;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.MultiException;
import zabra.client.Operation;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.Paths;
import zabra.tools.subtree.Step.Action;

/**
 * Asks the server whether it would take the steps of a plan, and changes nothing. It sends the
 * writes in multis whose last operations must fail, so the server names the first write that it
 * refuses. Each multi begins with the planned ancestors of its znodes. One thread.
 */
final class Trial implements Step.Visitor {
    /** A znode has this version only after four billion changes. */
    private static final int WRONG_VERSION = -2;

    /** The bytes of a check in a multi, without its path. */
    private static final int CHECK_BYTES = 17;

    /**
     * @param getsRight whether the plan first changes the ACL of the parent, which no multi can do
     */
    private record Write(Operation operation, boolean getsRight) {}

    /** A znode that the plan creates. {@code create} is null if the plan only changes the ACL. */
    private record Ancestor(String path, Write create) {}

    private record AclTrial(String path, List<Acl> acl, Reply<?> reply) {}

    private final ZabraClient client;
    private final Step.Visitor plan;
    private final Deque<Ancestor> ancestors = new ArrayDeque<>();
    private final List<Write> batch = new ArrayList<>();
    private long bytes;

    /** The setAcl requests that wait for their replies. A multi cannot set an ACL. */
    private final List<AclTrial> acls = new ArrayList<>();

    /**
     * Whether the plan deletes or replaces data. The trial cannot count the room that this frees.
     */
    private boolean mayHaveRoom;

    /** The largest write that needs a multi of its own; null without one. */
    private Step largest;

    /** Passes each step on to {@code plan}. */
    Trial(ZabraClient client, Step.Visitor plan) {
        this.client = client;
        this.plan = plan;
    }

    @Override
    public void visit(Step step) throws IOException, InterruptedException {
        plan.visit(step);
        if (!step.action().writes()) {
            return;
        }
        String path = step.path();
        while (!ancestors.isEmpty() && !Paths.isIn(path, ancestors.getLast().path())) {
            ancestors.removeLast();
        }
        switch (step.action()) {
            case CREATE -> create(step);
            case SET_DATA ->
                    add(
                            StepWriter.size(step.wanted()),
                            new Operation.SetData(path, data(step), ZabraClient.ANY_VERSION));
            case DELETE -> add(0, new Operation.Delete(path, ZabraClient.ANY_VERSION));
            case SET_ACL, CLOSE_ACL -> setAcl(step);
            case RAISE_SEQUENCE -> raiseSequence(step);
            default -> throw new IllegalStateException("no trial for " + step.action());
        }
    }

    /** Returns if the server would take all steps. */
    void finish() throws IOException, InterruptedException {
        awaitAcls();
        send();
        // The first loss of the connection may have another cause.
        if (largest != null && !takesSize(largest) && !takesSize(largest)) {
            throw new IOException(
                    "the server would refuse %s: it closes the connection when it gets these %d bytes of data. Raise jute.maxbuffer on the servers. Nothing was changed"
                            .formatted(largest.path(), dataLength(largest)));
        }
    }

    private void create(Step step) throws IOException, InterruptedException {
        Node node = step.wanted();
        CreateMode mode = StepWriter.mode(node);
        add(StepWriter.size(node), new Operation.Create(node.path(), data(step), mode, node.acl()));
        Write withoutData = write(new Operation.Create(node.path(), null, mode, node.acl()));
        ancestors.addLast(new Ancestor(node.path(), withoutData));
    }

    /** The writer skips an optional step that the server refuses. */
    private void raiseSequence(Step step) throws IOException, InterruptedException {
        if (!step.optional()) {
            String child = Paths.child(step.path(), StepWriter.SEQUENCE_CHILD);
            add(
                    0,
                    new Operation.Create(child, null, CreateMode.PERSISTENT, Acl.OPEN),
                    new Operation.Delete(child, ZabraClient.ANY_VERSION));
        }
    }

    /** The create of a new znode has already tried all entries of its ACL. */
    private void setAcl(Step step) throws IOException, InterruptedException {
        if (step.live() == null) {
            return;
        }
        if (acls.size() == StepWriter.OPERATIONS_MAX) {
            awaitAcls();
        }
        Node wanted = step.wanted();
        acls.add(
                new AclTrial(
                        step.path(),
                        wanted.acl(),
                        client.setAcl(step.path(), wanted.acl(), WRONG_VERSION)));
        ancestors.addLast(new Ancestor(step.path(), null));
    }

    private void awaitAcls() throws IOException, InterruptedException {
        for (AclTrial each : acls) {
            try {
                each.reply().await();
            } catch (ClientException e) {
                if (!StepWriter.isConflict(e.code())) {
                    throw refusal(each.path(), each.acl(), e);
                }
            }
        }
        acls.clear();
    }

    /** Leaves out large data, because the other operations could make its request too long. */
    private byte[] data(Step step) {
        if (StepWriter.size(step.wanted()) <= StepWriter.BYTES_MAX) {
            return step.wanted().bytes();
        }
        if (largest == null || requestBytes(step) > requestBytes(largest)) {
            largest = step;
        }
        return null;
    }

    private Write write(Operation operation) {
        String path = operation.path();
        Ancestor nearest = ancestors.peekLast();
        return new Write(
                operation,
                nearest != null
                        && nearest.create() == null
                        && nearest.path().equals(Paths.parent(path)));
    }

    private void add(long contentBytes, Operation... together)
            throws IOException, InterruptedException {
        long more = contentBytes + together.length * StepWriter.size(together[0].path());
        if (batch.size() >= StepWriter.OPERATIONS_MAX || bytes + more > StepWriter.BYTES_MAX) {
            send();
        }
        if (batch.isEmpty()) {
            addAncestors();
        }
        for (Operation operation : together) {
            batch.add(write(operation));
        }
        bytes += more;
    }

    /** Leaves out the ancestors that would fill the request. Their descendants stay untried. */
    private void addAncestors() {
        for (Ancestor ancestor : ancestors) {
            if (ancestor.create() != null && bytes < StepWriter.BYTES_MAX / 2) {
                batch.add(ancestor.create());
                bytes += StepWriter.size(ancestor.path());
            }
        }
    }

    private void send() throws IOException, InterruptedException {
        mayHaveRoom |=
                batch.stream().anyMatch(each -> !(each.operation() instanceof Operation.Create));
        while (!batch.isEmpty()) {
            List<Operation> operations = new ArrayList<>();
            batch.forEach(each -> operations.add(each.operation()));
            String path = operations.getLast().path();
            // No znode has two versions.
            operations.add(new Operation.Check(path, WRONG_VERSION));
            operations.add(new Operation.Check(path, WRONG_VERSION - 1));
            try {
                client.multi(operations).await();
                throw new IllegalStateException(path + " has two versions");
            } catch (MultiException e) {
                if (e.index() >= batch.size()) {
                    batch.clear();
                } else {
                    skip(e);
                }
            } catch (ClientException e) {
                throw refusal(path, List.of(), e);
            }
        }
        bytes = 0;
    }

    /** Removes a write that fails only in a trial, or throws the refusal. */
    private void skip(MultiException e) throws IOException {
        Write write = batch.get(e.index());
        String path = write.operation().path();
        ErrorCode code = e.code();
        if (mayHaveRoom && (code == ErrorCode.QUOTAEXCEEDED || code == ErrorCode.SYSTEMERROR)) {
            batch.clear();
        } else if ((code == ErrorCode.NOAUTH && write.getsRight())
                || (code == ErrorCode.NONODE && write.operation() instanceof Operation.Create)) {
            // Its siblings would fail in the same way, one in each request.
            batch.removeIf(each -> Paths.isIn(each.operation().path(), Paths.parent(path)));
        } else if (StepWriter.isConflict(code)) {
            batch.remove(e.index());
        } else {
            throw refusal(
                    path, write.operation() instanceof Operation.Create c ? c.acl() : List.of(), e);
        }
    }

    /** Sends a request of the real length. A server closes the connection if that is too long. */
    private boolean takesSize(Step step) throws IOException, InterruptedException {
        String path = step.path();
        long filling = requestBytes(step) - CHECK_BYTES - 2L * JuteWriter.utf8Length(path);
        try {
            client.multi(
                            List.of(
                                    new Operation.Check(path, WRONG_VERSION),
                                    new Operation.SetData(
                                            path,
                                            new byte[(int) Math.max(0, filling)],
                                            WRONG_VERSION - 1)))
                    .await();
            throw new IllegalStateException(path + " has two versions");
        } catch (MultiException e) {
            return true;
        } catch (ClientException e) {
            if (e.code() != ErrorCode.CONNECTIONLOSS) {
                throw refusal(path, List.of(), e);
            }
            return false;
        }
    }

    /** The bytes of the path, the data and the ACL in the real request. */
    private static long requestBytes(Step step) {
        JuteWriter acl = new JuteWriter();
        if (step.action() == Action.CREATE) {
            Acl.writeList(acl, step.wanted().acl());
        }
        return (long) JuteWriter.utf8Length(step.path()) + dataLength(step) + acl.position();
    }

    private static int dataLength(Step step) {
        return step.wanted().data() == null ? 0 : step.wanted().data().length();
    }

    private static IOException refusal(String path, List<Acl> acl, ClientException e) {
        if (e.code() == ErrorCode.CONNECTIONLOSS) {
            return new IOException(
                    "the connection was lost while the plan tried %s. Nothing was changed. If that happens again, raise jute.maxbuffer on the servers"
                            .formatted(path),
                    e);
        }
        String entries =
                acl.stream()
                        .map(entry ->
                                NodeJson.entry(entry)
                                        .replaceFirst("^(digest:[^:]*:).*(?=:)", "$1x"))
                        .collect(Collectors.joining(", ", " with ", ""));
        return new IOException(
                "the server would refuse %s%s: %s. Nothing was changed"
                        .formatted(
                                path,
                                e.code() == ErrorCode.INVALIDACL ? entries : "",
                                StepWriter.reason(e)),
                e);
    }
}
