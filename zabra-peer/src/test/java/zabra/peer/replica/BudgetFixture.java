package zabra.peer.replica;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import zabra.peer.access.AccessControl;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientLease;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.EventGate;
import zabra.peer.exchange.Extensions;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.exchange.SharedState;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.Wait;
import zabra.peer.load.Accounting;
import zabra.peer.load.ClientInfo;
import zabra.peer.output.Backlog;
import zabra.peer.output.SharedPieces;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.port.SnapshotPort;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.RequestRecord;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;
import zabra.tree.acl.Acls;
import zabra.tree.acl.IpAuthProvider;
import zabra.tree.watch.Watches;

/** The state that the parts of a replica share, with ports and a client that a test controls. */
final class BudgetFixture {
    static final long SESSION = 7;
    static final int WORKING_BYTES = 6 << 20;
    static final MemoryLimits LIMITS = limits(12 << 20, WORKING_BYTES);

    final DataTree tree = new DataTree(TreeOptions.DEFAULT);
    final List<String> told = new ArrayList<>();
    final Set<Wait> waits = EnumSet.noneOf(Wait.class);
    final Client client = new Client();
    final SharedState shared;
    final PeerPorts ports;
    final Mailbox lane;
    final ClientHandle handle;
    long millis;
    long queuedLogBytes;
    boolean hasImage;
    boolean hasSlowClients;

    BudgetFixture(MemoryLimits limits) {
        MemoryBudget budget = new MemoryBudget(limits);
        Acls acls = new Acls(List.of(new IpAuthProvider()), false);
        AccessControl access = new AccessControl(acls, limits.budgetBytes());
        shared =
                new SharedState(
                        tree,
                        new TreeLock(),
                        new Watches(acls),
                        acls,
                        budget,
                        new SharedPieces(
                                budget.of(MemoryKind.REPLIES),
                                budget.limits().replyCacheBytesMax()),
                        new ClientLease(0),
                        Accounting.of(limits.budgetBytes(), 0),
                        new SharedState.Restrictions(
                                new TenantLimits(),
                                access,
                                new EventGate(access, limits.budgetBytes())),
                        new Extensions(Extensions.Options.NONE, true));
        Ports all = new Ports();
        ports = new PeerPorts(all, all, all, new Random(1), all);
        Account events = budget.of(MemoryKind.EVENTS);
        lane = new Mailbox(() -> {}, events.new Part(), events, all);
        handle = new ClientHandle(client, lane);
        apply(new Txn.CreateSession(30_000));
    }

    static MemoryLimits limits(long budgetBytes, long workingBytes) {
        return new MemoryLimits(budgetBytes, workingBytes, 64 << 20, 1_000, 0, 64 << 20);
    }

    Account account(MemoryKind kind) {
        return shared.budget().of(kind);
    }

    void apply(Txn txn) {
        tree.apply(new LoggedTxn(SESSION, 1, tree.lastZxid() + 1, 0, txn), TreeListener.NONE);
    }

    void create(String path, int bytes) {
        apply(new Txn.Create(OpCode.CREATE, path, Slice.of(new byte[bytes]), Acl.OPEN, false, -1));
    }

    ClientRequest request(
            OpCode op, Consumer<JuteWriter> body, List<Id> identities, int reservedBytes) {
        JuteWriter out = new JuteWriter();
        body.accept(out);
        return new ClientRequest(
                handle,
                SESSION,
                1,
                op,
                RequestRecord.copyOf(out.toByteArray()),
                identities,
                0,
                reservedBytes);
    }

    /** What the lane has passed to the connection. */
    final class Client implements ClientHandle.Connection {
        final List<OutputBatch.Kind> kinds = new ArrayList<>();
        final JuteWriter inline = new JuteWriter();
        int pieces;
        int completed;

        @Override
        public void completed(int requestBytes) {
            completed++;
        }

        @Override
        public void countReply(int bytes, int latencyMillis) {}

        @Override
        public void deliver(
                OutputBatch.Kind kind,
                byte[] bytes,
                int offset,
                int length,
                int latencyMillis,
                List<Backlog.Entry> rest) {
            kinds.add(kind);
            inline.writeBytes(bytes, offset, length);
            pieces += rest.size();
        }

        @Override
        public void disconnect(Limit limit) {
            told.add("disconnected for " + limit.name());
        }

        @Override
        public List<Id> identities() {
            return List.of();
        }

        @Override
        public String remoteAddress() {
            return "client";
        }

        @Override
        public ClientInfo info() {
            throw new UnsupportedOperationException("no request is slow");
        }
    }

    private final class Ports
            implements Clock, Journal, SnapshotPort, PeerEvents, Mailbox.SlowClientCheck {
        @Override
        public long wallMillis() {
            return millis;
        }

        @Override
        public long monotonicMillis() {
            return millis;
        }

        @Override
        public void append(Proposal txn) {}

        @Override
        public long queuedBytes() {
            return queuedLogBytes;
        }

        @Override
        public void roll() {}

        @Override
        public void flush() {}

        @Override
        public void perform(DurableStep step) {}

        @Override
        public boolean isBusy() {
            return hasImage;
        }

        @Override
        public boolean giveUp(long idleMillis) {
            return idleMillis == 0;
        }

        @Override
        public void save(StateImage image) {}

        @Override
        public void snapshotGivenUp(String learner) {
            told.add("given up for " + learner);
        }

        @Override
        public void storeFull(boolean full, long bytes, long bytesMax) {
            told.add(full ? "full" : "room");
        }

        @Override
        public void waited(Wait wait, long more, long total) {
            waits.add(wait);
        }

        @Override
        public void limitReached(Limit limit, String address) {
            told.add(limit.name());
        }

        @Override
        public void connectionFailed(String address, Throwable cause) {
            told.add(cause.getMessage());
        }

        @Override
        public boolean needsCheck() {
            return hasSlowClients;
        }

        @Override
        public void check(long eventBytesMax, int lanes) {
            told.add(
                    eventBytesMax == Long.MAX_VALUE
                            ? "checked"
                            : "events down to " + eventBytesMax);
        }
    }
}
