package zabra.peer.rehearsal;

import java.util.ArrayDeque;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.peer.durable.StepResult;
import zabra.peer.replica.Replica;
import zabra.protocol.quorum.QuorumMessage.Proposal;

/** A log that stores nothing. Its transactions are durable at the next call of {@link #work}. */
final class MemoryJournal implements Journal {
    private final ArrayDeque<DurableStep> steps = new ArrayDeque<>();
    private long appended;
    private long durable;

    @Override
    public void append(Proposal txn) {
        appended = txn.zxid();
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public void roll() {}

    @Override
    public void flush() {}

    @Override
    public void perform(DurableStep step) {
        steps.add(step);
    }

    /**
     * Completes pending writes and steps.
     *
     * @return whether there was anything
     */
    boolean work(Replica replica) {
        boolean worked = appended > durable || !steps.isEmpty();
        if (appended > durable) {
            durable = appended;
            replica.durable(durable);
        }
        for (DurableStep step = steps.poll(); step != null; step = steps.poll()) {
            replica.performed(step, new StepResult(true, null));
        }
        return worked;
    }
}
