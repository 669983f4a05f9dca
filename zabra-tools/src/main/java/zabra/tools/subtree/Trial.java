package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
import zabra.protocol.HeapBytes;
import zabra.protocol.JuteWriter;
import zabra.protocol.Paths;

/**
 * Asks the server whether it would take the steps of a plan, and changes nothing. It sends the
 * writes in multis whose last operations must fail, so the server names the first write that it
 * refuses. Each multi has the planned ancestors of its znodes. One thread.
 *
 * <p>A server logs the writes of a failed multi. So no write has real data or a real password hash.
 */
final class Trial implements Step.Visitor {
    /** A znode has this version only after four billion changes. */
    private static final int WRONG_VERSION = -2;

    /** The bytes of a check in a multi, without its path. */
    private static final int CHECK_BYTES = 17;

    private static final int TRIED_MAX = 10_000;

    /**
     * @param getsRight whether the plan first changes the ACL of the parent, which no multi can do
     */
    private record Write(Operation operation, boolean getsRight) {}

    /** A server gives the same answer to all creates that agree in these. */
    private record Sort(
            String parent, List<Acl> acl, Node.Kind kind, long ttlMillis, boolean hasData) {}

    /**
     * A znode that the plan creates.
     *
     * @param create null if the plan only changes the ACL
     * @param bytes of this create and of those above it
     */
    private record Ancestor(String path, Write create, long bytes) {}

    private record AclTrial(String path, List<Acl> acl, Reply<?> reply) {}

    private final ZabraClient client;
    private final Rights rights;
    private final Step.Visitor plan;
    private final List<Ancestor> ancestors = new ArrayList<>();
    private final Set<Sort> tried = new HashSet<>();
    private final List<Write> batch = new ArrayList<>();
    private final LongestMulti longest = new LongestMulti();
    private long bytes;

    /** How many of the first ancestors the batch has. */
    private int ancestorsInBatch;

    /** The setAcl requests that wait for their replies. A multi cannot set an ACL. */
    private final List<AclTrial> acls = new ArrayList<>();

    /**
     * Whether the plan deletes or replaces data. The trial cannot count the room that this frees.
     */
    private boolean mayHaveRoom;

    /** The first refusal; null without one. The later steps only complete the plan. */
    private RefusedPlanException refusal;

    /** Passes each step on to {@code plan}. */
    Trial(ZabraClient client, Rights rights, Step.Visitor plan) {
        this.client = client;
        this.rights = rights;
        this.plan = plan;
    }

    @Override
    public void visit(Step step) throws IOException, InterruptedException {
        plan.visit(step);
        if (refusal == null && step.action().writes()) {
            try {
                attempt(step);
            } catch (RefusedPlanException e) {
                refusal = e;
            }
        }
    }

    private void attempt(Step step) throws RefusedPlanException, InterruptedException {
        String path = step.path();
        while (!ancestors.isEmpty() && !Paths.isIn(path, ancestors.getLast().path())) {
            ancestors.removeLast();
        }
        ancestorsInBatch = Math.min(ancestorsInBatch, ancestors.size());
        switch (step.action()) {
            case CREATE -> create(step);
            case SET_DATA -> {
                longest.add(step);
                add(0, new Operation.SetData(path, null, ZabraClient.ANY_VERSION));
            }
            case DELETE -> add(0, new Operation.Delete(path, ZabraClient.ANY_VERSION));
            case NARROW_ACL -> narrow(step);
            case SET_ACL, CLOSE_ACL -> setAcl(step);
            case RAISE_SEQUENCE -> raiseSequence(step);
            default -> throw new IllegalStateException("no trial for " + step.action());
        }
    }

    /** Returns if the server would take all steps. */
    void finish() throws RefusedPlanException, InterruptedException {
        if (refusal != null) {
            throw refusal;
        }
        awaitAcls();
        send();
        // The first loss of the connection may have another cause.
        if (longest.path() != null && !takesLongest() && !takesLongest()) {
            throw new RefusedPlanException(
                    "the server would refuse %s: it closes the connection when it gets a request of %d bytes. Raise jute.maxbuffer on the servers"
                            .formatted(longest.path(), longest.bytes()));
        }
    }

    private void create(Step step) throws RefusedPlanException, InterruptedException {
        longest.add(step);
        Node node = step.wanted();
        String path = node.path();
        int length = node.data() == null ? 0 : node.data().length();
        if (tried.size() == TRIED_MAX) {
            tried.clear();
        }
        CreateMode mode = StepWriter.mode(node);
        List<Acl> acl = rights.withoutHashes(node.acl());
        boolean isSent = false;
        if (tried.add(
                new Sort(
                        Paths.parent(path),
                        node.acl(),
                        node.kind(),
                        node.ttlMillis(),
                        length > 0))) {
            // Zeros replace the data, so that a full quota refuses the create. Their number is
            // limited, so that the request is not too long.
            byte[] zeros = new byte[Math.min(length, StepWriter.BYTES_MAX / 2)];
            isSent =
                    add(
                            zeros.length + HeapBytes.ofAcl(acl),
                            new Operation.Create(path, zeros, mode, acl));
        }
        addAncestor(
                path,
                write(new Operation.Create(path, null, mode, acl)),
                StepWriter.size(path) + HeapBytes.ofAcl(acl));
        ancestorsInBatch += isSent ? 1 : 0;
    }

    private void addAncestor(String path, Write create, long ownBytes) {
        ancestors.add(new Ancestor(path, create, ancestorBytes(ancestors.size()) + ownBytes));
    }

    /** The bytes of the first ancestors. */
    private long ancestorBytes(int count) {
        return count == 0 ? 0 : ancestors.get(count - 1).bytes();
    }

    private void narrow(Step step) throws RefusedPlanException, InterruptedException {
        if (!rights.mayDoAll(step.wanted().acl())) {
            throw new RefusedPlanException(
                    "without a login, this command cannot hide the new content of %s from other clients at its address. Use --auth-file with the owner or the super user, or --local"
                            .formatted(step.path()));
        }
        setAcl(step);
    }

    /** The writer skips an optional step that the server refuses. */
    private void raiseSequence(Step step) throws RefusedPlanException, InterruptedException {
        if (!step.optional()) {
            String child = Paths.child(step.path(), StepWriter.SEQUENCE_CHILD);
            add(
                    0,
                    new Operation.Create(child, null, CreateMode.PERSISTENT, Acl.OPEN),
                    new Operation.Delete(child, ZabraClient.ANY_VERSION));
        }
    }

    /** The create of a new znode has already tried all entries of its ACL. */
    private void setAcl(Step step) throws RefusedPlanException, InterruptedException {
        if (step.live() == null) {
            return;
        }
        if (acls.size() == StepWriter.OPERATIONS_MAX) {
            awaitAcls();
        }
        List<Acl> acl = rights.withoutHashes(step.wanted().acl());
        acls.add(new AclTrial(step.path(), acl, client.setAcl(step.path(), acl, WRONG_VERSION)));
        addAncestor(step.path(), null, 0);
    }

    private void awaitAcls() throws RefusedPlanException, InterruptedException {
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

    private Write write(Operation operation) {
        String path = operation.path();
        Ancestor nearest = ancestors.isEmpty() ? null : ancestors.getLast();
        return new Write(
                operation,
                nearest != null
                        && nearest.create() == null
                        && nearest.path().equals(Paths.parent(path)));
    }

    /** Returns false if the ancestors would fill the request. The write then stays untried. */
    private boolean add(long contentBytes, Operation... together)
            throws RefusedPlanException, InterruptedException {
        long above = ancestorBytes(ancestors.size());
        if (above > StepWriter.BYTES_MAX / 2) {
            return false;
        }
        long more = above + contentBytes + together.length * StepWriter.size(together[0].path());
        if (StepWriter.isFull(batch.size(), bytes + more - ancestorBytes(ancestorsInBatch))) {
            send();
        }
        bytes += more - ancestorBytes(ancestorsInBatch);
        for (Ancestor ancestor : ancestors.subList(ancestorsInBatch, ancestors.size())) {
            if (ancestor.create() != null) {
                batch.add(ancestor.create());
            }
        }
        ancestorsInBatch = ancestors.size();
        for (Operation operation : together) {
            batch.add(write(operation));
        }
        return true;
    }

    private void send() throws RefusedPlanException, InterruptedException {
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
        ancestorsInBatch = 0;
    }

    /** Removes a write that fails only in a trial, or throws the refusal. */
    private void skip(MultiException e) throws RefusedPlanException {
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
    private boolean takesLongest() throws RefusedPlanException, InterruptedException {
        String path = longest.path();
        long filling = longest.bytes() - CHECK_BYTES - 2L * JuteWriter.utf8Length(path);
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

    private static RefusedPlanException refusal(String path, List<Acl> acl, ClientException e) {
        if (e.code() == ErrorCode.CONNECTIONLOSS) {
            return new RefusedPlanException(
                    "the connection was lost while the plan tried %s. If that happens again, raise jute.maxbuffer on the servers"
                            .formatted(path),
                    e);
        }
        String entries =
                acl.stream().map(NodeJson::entry).collect(Collectors.joining(", ", " with ", ""));
        return new RefusedPlanException(
                "the server would refuse %s%s: %s"
                        .formatted(
                                path,
                                e.code() == ErrorCode.INVALIDACL ? entries : "",
                                StepWriter.reason(e)),
                e);
    }
}
