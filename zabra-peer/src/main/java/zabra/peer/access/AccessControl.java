package zabra.peer.access;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;
import zabra.tree.acl.Acls;
import zabra.tree.acl.IpAuthProvider;

/**
 * The rules in force on this server. They follow the znode {@link StoredAccess#PATH}. Thread-safe.
 */
public final class AccessControl {
    /** Learns of a refusal, at most once a minute for each client. Any thread; must not block. */
    public interface Listener {
        void refused(Refusals.Row refusal, boolean rehearsed);
    }

    /** Rules that cannot be read must not open the tree. */
    private static final Rules NOBODY = RuleText.parse("protect /");

    private static final String NO_BLOCK = "_no_block";
    private static final int COUNTED_BLOCKS_MAX = 200;

    private final Acls acls;
    private final long recordBytesMax;
    private final Map<String, Long> refusedByBlock = new TreeMap<>(Map.of(NO_BLOCK, 0L));
    private final List<Runnable> changeTasks = new CopyOnWriteArrayList<>();
    private final LongAdder wouldRefuse = new LongAdder();
    private volatile AccessState state = AccessState.none(new Refusals());
    private volatile Predicate<List<Id>> administrators = ids -> ids.contains(Acls.SUPER);
    private volatile Listener listener = (_, _) -> {};
    private volatile long wallMillis;
    private volatile List<Long> ignoringServers = List.of();

    public AccessControl(Acls acls, long budgetBytes) {
        this.acls = acls;
        this.recordBytesMax = Math.clamp(budgetBytes / 64, 256 << 10, 3 << 20);
    }

    /**
     * The rules do not apply to administrators. Call it again with a new predicate when they
     * change.
     */
    public void setAdministrators(Predicate<List<Id>> isAdministrator) {
        administrators = isAdministrator;
    }

    public void setListener(Listener only) {
        listener = only;
    }

    /** The task runs on the replica thread, and must not take the tree lock. */
    public void onChange(Runnable task) {
        changeTasks.add(task);
    }

    public AccessState state() {
        return state;
    }

    /** The rights of a client under the present rules. Keep them while they are current. */
    public ClientAccess of(List<Id> identities) {
        return new ClientAccess(this, state, identities, administrators);
    }

    Predicate<List<Id>> administrators() {
        return administrators;
    }

    /** The time for the record and the refusals. The replica sets it about once a second. */
    public void setTime(long nowWallMillis) {
        wallMillis = nowWallMillis;
    }

    /** An empty record of the size that this server can afford. */
    public UseRecord newRecord() {
        return new UseRecord(recordBytesMax);
    }

    long wallMillis() {
        return wallMillis;
    }

    Acls acls() {
        return acls;
    }

    /** Whether the transaction writes the znode. */
    public static boolean isChangedBy(Txn txn) {
        if (txn instanceof Txn.WithData write) {
            return write.path().equals(StoredAccess.PATH);
        }
        if (txn instanceof Txn.Multi multi) {
            for (int i = 0; i < multi.parts().size(); i++) {
                if (isChangedBy(multi.parts().get(i))) {
                    return true;
                }
            }
        }
        return txn instanceof Txn.Delete delete && delete.path().equals(StoredAccess.PATH);
    }

    /** Reads the znode again. Replica thread, before clients can see the tree's new state. */
    public void update(DataTree tree, long nowWallMillis, long monotonicMillis) {
        setTime(nowWallMillis);
        AccessState before = state;
        ZnodeView znode = new ZnodeView();
        if (tree.find(StoredAccess.PATH, znode)) {
            state = read(znode, before, monotonicMillis);
        } else if (before.change().version() >= 0) {
            state = AccessState.none(before.refused());
        } else {
            return;
        }
        changeTasks.forEach(Runnable::run);
    }

    private AccessState read(ZnodeView znode, AccessState before, long monotonicMillis) {
        String text =
                znode.dataLength() <= 0
                        ? ""
                        : new String(
                                znode.dataArray(),
                                znode.dataOffset(),
                                znode.dataLength(),
                                StandardCharsets.UTF_8);
        StoredAccess stored = StoredAccess.NONE;
        Rules enforced = null;
        Rules rehearsed = null;
        String problem = "";
        try {
            if (StoredAccess.isOwn(text) && !znode.isEphemeral()) {
                stored = StoredAccess.parse(text);
                enforced = parse(stored.enforced());
            } else {
                problem = "zabra access has not written this znode, so the znode has no effect";
            }
        } catch (IllegalArgumentException e) {
            enforced = NOBODY;
            problem =
                    "the rules cannot be read, so only administrators have access: "
                            + e.getMessage();
        }
        try {
            rehearsed = parse(stored.rehearsed());
        } catch (IllegalArgumentException e) {
            String why = "the rehearsed rules cannot be read, so they list nothing: ";
            problem = problem.isEmpty() ? why + e.getMessage() : problem;
        }
        StoredAccess old = before.stored();
        UseRecord record = stored.watchedSince() == 0 ? null : newRecord();
        boolean newTrial = stored.trial().isPresent() && !stored.trial().equals(old.trial());
        return new AccessState(
                stored,
                new AccessState.Change(
                        znode.version(),
                        znode.mzxid(),
                        znode.mtime(),
                        znode.mzxid() == before.change().zxid()
                                ? before.change().seenMillis()
                                : monotonicMillis),
                enforced,
                rehearsed,
                stored.watchedSince() == old.watchedSince() ? before.record() : record,
                newTrial ? new Refusals() : before.refused(),
                stored.rehearsed().equals(old.rehearsed()) ? before.wouldRefuse() : new Refusals(),
                problem);
    }

    private static @Nullable Rules parse(Optional<String> rules) {
        return rules.map(RuleText::parse).orElse(null);
    }

    Listener listener() {
        return listener;
    }

    /**
     * @param block empty if the client has none
     */
    synchronized void countRefusal(String block) {
        boolean fits =
                refusedByBlock.size() < COUNTED_BLOCKS_MAX || refusedByBlock.containsKey(block);
        refusedByBlock.merge(block.isEmpty() ? NO_BLOCK : fits ? block : "_other", 1L, Long::sum);
    }

    void countRehearsedRefusal() {
        wouldRefuse.increment();
    }

    /** The refusals since the start, by the first block of the client. */
    public synchronized Map<String, Long> refusedByBlock() {
        return new TreeMap<>(refusedByBlock);
    }

    /** The requests since the start that a rehearsal would have refused. */
    public long wouldRefuseCount() {
        return wouldRefuse.sum();
    }

    public void setIgnoringServers(List<Long> ids) {
        ignoringServers = List.copyOf(ids);
    }

    /** The servers that this one knows to serve clients, and that may ignore the enforced rules. */
    public List<Long> ignoringServers() {
        return ignoringServers;
    }

    /** Whether only administrators have access, because the rules in force cannot be read. */
    public boolean hasUnreadableRules() {
        return NOBODY.equals(state.enforced());
    }

    /** Whether the rules keep a client without a login from changing the root's children. */
    public boolean keepsStrangersFromRoot() {
        Rules rules = state.enforced();
        return rules != null
                && !rules.letsStrangersChangeRoot()
                && Stream.of("0.0.0.0", "::")
                        .allMatch(any -> restricts(List.of(new Id(IpAuthProvider.SCHEME, any))));
    }

    /** Whether enforced rules apply to this client. */
    public boolean restricts(List<Id> identities) {
        return state.enforced() != null && !administrators.test(identities);
    }

    /**
     * Session passwords are not secret. So under {@code protect /}, a client needs a block to
     * return to a session.
     */
    public boolean mayResumeSession(List<Id> identities) {
        Rules rules = state.enforced();
        return rules == null
                || !rules.protectedPaths().contains(Paths.ROOT)
                || administrators.test(identities)
                || rules.blocksOf(identities).length > 0;
    }
}
