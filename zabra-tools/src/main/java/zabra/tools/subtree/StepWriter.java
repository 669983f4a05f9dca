package zabra.tools.subtree;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import zabra.admin.export.Node;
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
 * Makes steps in an ensemble, many in each multi. A step fails if the version of its znode has
 * changed since it was planned.
 *
 * <p>A multi cannot set an ACL. So the ACLs wait until the multi of the same steps has succeeded,
 * and are then sent together. If the ACL of a znode waits, a write of that znode or its child goes
 * into the next multi. The narrowed ACLs are sent together, too, but before the multi.
 */
final class StepWriter implements Step.Visitor {
    static final int OPERATIONS_MAX = 1000;

    /** Far below the default of {@code jute.maxbuffer}. */
    static final int BYTES_MAX = 256 << 10;

    private static final int OPERATION_BYTES = 64;

    static final String SEQUENCE_CHILD = "zabra-sequence";

    /** The child of an optional step. A failed write is recognized by this name. */
    private static final String OPTIONAL_CHILD = "zabra-number";

    private final ZabraClient client;
    private final Consumer<String> progress;
    private final Consumer<String> warnings;
    private List<Operation> batch = new ArrayList<>();
    private List<Operation> sent = List.of();
    private Reply<?> reply;

    /** The steps that set an ACL before {@link #batch}, by their paths. */
    private final SequencedMap<String, Step> narrowings = new LinkedHashMap<>();

    /** The steps that set an ACL after {@link #batch}, by their paths. */
    private final SequencedMap<String, Step> acls = new LinkedHashMap<>();

    private long bytes;
    private long written;
    private LongConsumer made = _ -> {};

    /** Null if an existing znode is a failure. */
    private Consumer<String> skipped;

    /** The last optional child that the server has refused. */
    private String refused = "";

    StepWriter(ZabraClient client, Consumer<String> progress, Consumer<String> warnings) {
        this.warnings = warnings;
        this.client = client;
        this.progress = progress;
    }

    /** Goes on if another client has just created a znode, and reports its path. */
    void skipExisting(Consumer<String> skipped) {
        this.skipped = skipped;
    }

    /** Tells the plan of each confirmed change. */
    void countIn(Plan plan) {
        made = plan::onMade;
    }

    @Override
    public void visit(Step step) throws IOException, InterruptedException {
        Node wanted = step.wanted();
        String path = step.path();
        switch (step.action()) {
            case CREATE ->
                    add(
                            size(wanted),
                            new Operation.Create(path, wanted.bytes(), mode(wanted), wanted.acl()));
            case SET_DATA ->
                    add(
                            size(wanted),
                            new Operation.SetData(
                                    path, wanted.bytes(), step.live().revision().version()));
            case DELETE -> add(0, new Operation.Delete(path, step.live().revision().version()));
            case NARROW_ACL -> addAcl(step, narrowings);
            case SET_ACL, CLOSE_ACL -> addAcl(step, acls);
            case RAISE_SEQUENCE -> {
                // Each create raises the number. No reader sees a child that the same multi
                // deletes.
                String child = Paths.child(path, step.optional() ? OPTIONAL_CHILD : SEQUENCE_CHILD);
                for (long i = 0; i < step.amount() && !child.equals(refused); i++) {
                    add(
                            0,
                            new Operation.Create(child, null, CreateMode.PERSISTENT, Acl.OPEN),
                            new Operation.Delete(child, 0));
                }
            }
            case KEEP_SEQUENCE,
                    KEEP_CHANGED,
                    KEEP_ADDED,
                    KEEP_DELETED,
                    KEEP_NEWER,
                    SKIP_LATER,
                    KEEP_EPHEMERAL,
                    SKIP_EPHEMERAL -> {}
        }
    }

    static CreateMode mode(Node node) {
        return switch (node.kind()) {
            case PERSISTENT -> CreateMode.PERSISTENT;
            case CONTAINER -> CreateMode.CONTAINER;
            case TTL -> CreateMode.withTtl(Duration.ofMillis(node.ttlMillis()));
            case EPHEMERAL ->
                    throw new IllegalStateException(
                            "planned to create the ephemeral " + node.path());
        };
    }

    /** An estimate of the bytes of the data and the ACL in a request. */
    static long size(Node node) {
        return (node.data() == null ? 0 : node.data().length()) + HeapBytes.ofAcl(node.acl());
    }

    /** An estimate of the other bytes of an operation. */
    static long size(String path) {
        return OPERATION_BYTES + (long) JuteWriter.utf8Length(path);
    }

    private void add(long contentBytes, Operation... together)
            throws IOException, InterruptedException {
        long more = contentBytes + together.length * size(together[0].path());
        String path = together[0].path();
        if (isFull(more) || (!acls.isEmpty() && isGoverned(path))) {
            send();
        }
        Collections.addAll(batch, together);
        bytes += more;
    }

    private boolean isFull(long moreBytes) {
        return isFull(narrowings.size() + batch.size() + acls.size(), bytes + moreBytes);
    }

    /** Whether the next write must wait for another multi. {@code bytes} includes that write. */
    static boolean isFull(int operations, long bytes) {
        return operations >= OPERATIONS_MAX || bytes > BYTES_MAX;
    }

    private boolean isGoverned(String path) {
        return acls.containsKey(path)
                || (!path.equals(Paths.ROOT) && acls.containsKey(Paths.parent(path)));
    }

    private void addAcl(Step step, Map<String, Step> waiting)
            throws IOException, InterruptedException {
        long more = HeapBytes.ofAcl(step.wanted().acl()) + size(step.path());
        // Sends the ACLs of the descendants first, because this ACL may lock this user out.
        if (isFull(more)
                || (!acls.isEmpty() && Paths.isIn(acls.lastEntry().getKey(), step.path()))) {
            send();
        }
        waiting.put(step.path(), step);
        bytes += more;
    }

    private void send() throws IOException, InterruptedException {
        await();
        if (!narrowings.isEmpty()) {
            setAcls(narrowings);
        }
        if (!batch.isEmpty()) {
            sent = batch;
            reply = client.multi(sent);
            batch = new ArrayList<>();
        }
        bytes = 0;
        if (!acls.isEmpty()) {
            await();
            setAcls(acls);
        }
    }

    /** Waits for all replies, so that the count of the writes is right after a failure. */
    private void setAcls(Map<String, Step> steps) throws IOException, InterruptedException {
        Map<String, Reply<?>> replies = new LinkedHashMap<>();
        steps.forEach((path, step) -> {
            int aversion = step.live() == null ? 0 : step.live().revision().aversion();
            replies.put(path, client.setAcl(path, step.wanted().acl(), aversion));
        });
        steps.clear();
        SequencedMap<String, ClientException> failures = new LinkedHashMap<>();
        for (Map.Entry<String, Reply<?>> each : replies.entrySet()) {
            try {
                each.getValue().await();
            } catch (ClientException e) {
                failures.put(each.getKey(), e);
            }
        }
        int confirmed = replies.size() - failures.size();
        count(confirmed, confirmed);
        if (!failures.isEmpty()) {
            throw stop(failures.firstEntry().getKey(), failures.firstEntry().getValue());
        }
    }

    /** Returns when all steps are made. */
    void finish() throws IOException, InterruptedException {
        send();
        await();
    }

    private void await() throws IOException, InterruptedException {
        if (reply == null) {
            return;
        }
        try {
            awaitSkipping();
        } catch (ClientException e) {
            throw stop(sent.get(e instanceof MultiException multi ? multi.index() : 0).path(), e);
        }
        reply = null;
        count(sent.size(), sent.stream().filter(each -> !raisesSequence(each.path())).count());
    }

    private void count(long writes, long changes) {
        written += writes;
        made.accept(changes);
        progress.accept("Made " + written + " writes");
    }

    private IOException stop(String path, ClientException e) {
        return new IOException(
                "stopped at "
                        + path
                        + " after "
                        + (e.isUncertain() ? "at least " : "")
                        + written
                        + " writes: "
                        + reason(e)
                        + (isLasting(e.code())
                                ? ". Another run stops there, too, until that is changed"
                                : ". Run the command again to continue"),
                e);
    }

    private void awaitSkipping() throws InterruptedException {
        while (true) {
            try {
                reply.await();
                return;
            } catch (MultiException e) {
                skip(e);
                if (sent.isEmpty()) {
                    return;
                }
                reply = client.multi(sent);
            }
        }
    }

    /** Removes the write that has failed, or throws its failure. */
    private void skip(MultiException e) {
        String path = sent.get(e.index()).path();
        String name = Paths.name(path);
        if (name.equals(OPTIONAL_CHILD)
                && (e.code() == ErrorCode.NOAUTH || e.code() == ErrorCode.QUOTAEXCEEDED)) {
            if (!path.equals(refused)) {
                warnings.accept(
                        "new sequential children can get numbers that were given out before, below "
                                + Paths.parent(path)
                                + ", because "
                                + (e.code() == ErrorCode.NOAUTH ? "its ACL" : "a quota")
                                + " forbids another child");
            }
            refused = path;
            sent.removeIf(each -> each.path().equals(path));
        } else if (skipped != null && e.code() == ErrorCode.NODEEXISTS && !raisesSequence(path)) {
            warnings.accept(path + " stays as another client has just created it");
            skipped.accept(path);
            sent.remove(e.index());
        } else {
            throw e;
        }
    }

    private static boolean raisesSequence(String path) {
        return Paths.name(path).equals(SEQUENCE_CHILD) || Paths.name(path).equals(OPTIONAL_CHILD);
    }

    /** Whether the subtree is not as the write has expected it. */
    static boolean isConflict(ErrorCode code) {
        return switch (code) {
            case NODEEXISTS, NONODE, BADVERSION, NOTEMPTY, NOCHILDRENFOREPHEMERALS -> true;
            default -> false;
        };
    }

    private static boolean isLasting(ErrorCode code) {
        return switch (code) {
            case NOAUTH, INVALIDACL, UNIMPLEMENTED, QUOTAEXCEEDED, BADARGUMENTS, MARSHALLINGERROR ->
                    true;
            default -> false;
        };
    }

    static String reason(ClientException e) {
        if (isConflict(e.code())) {
            return "another client has changed the subtree";
        }
        return switch (e.code()) {
            case NOAUTH ->
                    "an ACL forbids the write. Use --auth-file with the owner or the super user, or"
                            + " --local";
            case INVALIDACL ->
                    "the servers do not accept its ACL. An entry is mistyped, or the servers have"
                            + " no authProvider for its scheme";
            case QUOTAEXCEEDED -> "a quota forbids the write";
            case UNIMPLEMENTED ->
                    "the servers do not support this kind of znode. TTL znodes need"
                            + " extendedTypesEnabled=true";
            default -> e.getMessage();
        };
    }
}
