package zabra.tools.history;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.HeapBytes;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;
import zabra.storage.FailureText;

/**
 * The changes of a subtree and of its ancestors, from one transaction to the end of the log. They
 * may exceed the heap. They are read by path, and those of one path in their order. One thread.
 */
public final class SortedChanges implements Closeable {
    /** The heap that the objects of one entry take, without path, data and ACL. */
    private static final int OVERHEAD_BYTES = 200;

    /** What happened to the znode. */
    public enum Kind {
        CREATE,
        DELETE,
        SET,
        ACL,
        NEW_CHILD
    }

    /**
     * One change.
     *
     * @param data of a create or a set
     * @param acl of a create, or the new one
     * @param number the ephemeralOwner of a create or of a delete in a gap, the new aversion, or
     *     the sequence number after a new child, which is -1 if the log does not have it
     * @param numbered whether it is a create outside a multi whose name ends with the parent's
     *     sequence number. An undo writes only multis, so such a znode is a new one
     */
    public record Entry(
            String path,
            Kind kind,
            long session,
            long zxid,
            Slice data,
            List<Acl> acl,
            long number,
            boolean numbered) {
        /** In place of the session, for a change that only the trees around a gap show. */
        public static final long IN_GAP = -1;

        private void write(JuteWriter out) {
            out.writeString(path).writeString(kind.name()).writeLong(session).writeLong(zxid);
            Acl.writeList(out.writeSlice(data), acl);
            out.writeLong(number).writeBoolean(numbered);
        }

        private static Entry read(JuteReader in) {
            return new Entry(
                    in.readString(),
                    Kind.valueOf(in.readString()),
                    in.readLong(),
                    in.readLong(),
                    Slice.of(in.readBuffer()),
                    Acl.readList(in),
                    in.readLong(),
                    in.readBoolean());
        }
    }

    /** Returns changes, and then null. */
    public interface Cursor {
        Entry next() throws IOException;
    }

    private final String root;
    private final Scratch scratch;
    private final long heapBytesMax;
    private final SortedRuns<Entry> runs;
    private final List<Entry> recent = new ArrayList<>();
    private long heapBytes;
    private long reached;
    private String gap;

    /** Why the log lacks the transactions directly before the next one; null if it has them. */
    private String openGap;

    private final Set<String> changedGaps = new LinkedHashSet<>();

    public SortedChanges(String root, Scratch scratch) {
        this.root = root;
        this.scratch = scratch;
        heapBytesMax = scratch.heapBytes() / 2;
        runs = new SortedRuns<>(scratch.directory(), Entry::path, Entry::write, Entry::read);
    }

    /**
     * Reads the log from a transaction on. {@link GapChanges} fills each gap before a received
     * state. Returns why any other part is missing, if one is.
     */
    public Optional<String> load(Source source, long firstZxid, Consumer<String> progress)
            throws IOException {
        new LogWalk(
                        txn -> {
                            fillGap(source, txn.zxid(), progress);
                            reached = Math.max(reached, txn.zxid());
                            if (txn.zxid() >= firstZxid) {
                                Change.of(txn).forEach(this::add);
                            }
                            return true;
                        },
                        reason ->
                                openGap =
                                        openGap == null && reached >= firstZxid - 1
                                                ? reason
                                                : openGap,
                        progress)
                .run(source, new Moment(Moment.Kind.ZXID, firstZxid));
        return Optional.ofNullable(gap == null ? openGap : gap);
    }

    private void fillGap(Source source, long next, Consumer<String> progress) {
        if (openGap == null || gap != null) {
            return;
        }
        try {
            if (new GapChanges(source, root, scratch, progress)
                    .find(reached, next, this::addInGap)) {
                openGap = null;
            } else {
                gap = openGap;
            }
        } catch (IOException e) {
            gap = openGap + ". " + FailureText.of(e);
        }
    }

    private void addInGap(Entry change) {
        if (Paths.isIn(change.path, root) || change.path.equals(Paths.parent(root))) {
            changedGaps.add(openGap);
        }
        add(change);
    }

    /** Describes each gap in which the subtree, or the children of its parent, have changed. */
    public List<String> changedGaps() {
        return List.copyOf(changedGaps);
    }

    /** Adds what has been logged since the last load. Returns why a part is missing, if one is. */
    public Optional<String> loadNewer(Source source, Consumer<String> progress) throws IOException {
        return load(source, reached + 1, progress);
    }

    /** The last transaction that was loaded. */
    public long end() {
        return reached;
    }

    private void add(Change change) {
        LoggedTxn txn = change.txn();
        switch (change.part()) {
            case Txn.Create t ->
                    create(
                            txn,
                            t,
                            t.acl(),
                            t.ephemeral() ? txn.sessionId() : 0,
                            t.parentCversion());
            case Txn.CreateContainer t ->
                    create(txn, t, t.acl(), EphemeralOwner.CONTAINER, t.parentCversion());
            case Txn.CreateTtl t ->
                    create(txn, t, t.acl(), SortedTreeBuilder.owner(t), t.parentCversion());
            case Txn.Delete t -> add(txn, t.path(), Kind.DELETE, null, null, 0);
            case Txn.SetData t -> add(txn, t.path(), Kind.SET, t.data(), null, 0);
            case Txn.SetAcl t -> add(txn, t.path(), Kind.ACL, null, t.acl(), t.version());
            case Txn.Check _,
                    Txn.CreateSession _,
                    Txn.CloseSession _,
                    Txn.Failed _,
                    Txn.Multi _ -> {}
        }
    }

    private void create(
            LoggedTxn txn, Txn.WithData create, List<Acl> acl, long owner, int sequence) {
        add(txn, create.path(), Kind.CREATE, create.data(), acl, owner);
        add(txn, Paths.parent(create.path()), Kind.NEW_CHILD, null, null, sequence);
    }

    private void add(
            LoggedTxn txn, String path, Kind kind, Slice data, List<Acl> acl, long number) {
        if (!Paths.isIn(path, root) && !Paths.isIn(root, path)) {
            return;
        }
        add(
                new Entry(
                        path,
                        kind,
                        txn.sessionId(),
                        txn.zxid(),
                        data == null ? null : Slice.of(data.toByteArray()),
                        acl == null ? Acl.OPEN : acl,
                        number,
                        kind == Kind.CREATE && isNumbered(txn.txn())));
    }

    private void add(Entry change) {
        recent.add(change);
        heapBytes +=
                OVERHEAD_BYTES
                        + 2L * change.path.length()
                        + (change.data == null ? 0 : change.data.length())
                        + (change.acl.equals(Acl.OPEN) ? 0 : HeapBytes.ofAcl(change.acl));
        if (heapBytes > heapBytesMax) {
            runs.spill(recent);
            heapBytes = 0;
        }
    }

    private static boolean isNumbered(Txn txn) {
        int next =
                switch (txn) {
                    case Txn.Create t -> t.parentCversion();
                    case Txn.CreateTtl t -> t.parentCversion();
                    case Txn.CreateContainer _,
                            Txn.Delete _,
                            Txn.SetData _,
                            Txn.SetAcl _,
                            Txn.Check _,
                            Txn.CreateSession _,
                            Txn.CloseSession _,
                            Txn.Failed _,
                            Txn.Multi _ ->
                            0;
                };
        return txn instanceof Txn.WithData create
                && Habits.isSequential(create.path())
                && Habits.number(create.path()) + 1 == next;
    }

    /** It may be called many times. */
    public Cursor read() throws IOException {
        return runs.merge(recent)::next;
    }

    @Override
    public void close() throws IOException {
        runs.close();
    }
}
