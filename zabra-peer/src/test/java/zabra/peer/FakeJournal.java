package zabra.peer;

import java.util.ArrayList;
import java.util.List;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.protocol.quorum.QuorumMessage.Proposal;

/** A log in memory that is durable when the test says so. */
public final class FakeJournal implements Journal {
    final List<Long> appended = new ArrayList<>();
    final List<Long> flushed = new ArrayList<>();
    final List<DurableStep> steps = new ArrayList<>();
    public int rolls;
    long queuedBytes;

    /** What was appended last. */
    Proposal latest;

    @Override
    public void append(Proposal txn) {
        appended.add(txn.zxid());
        latest = txn;
    }

    @Override
    public void roll() {
        rolls++;
    }

    @Override
    public void flush() {
        flushed.addAll(appended);
        appended.clear();
    }

    @Override
    public void perform(DurableStep step) {
        flush();
        steps.add(step);
    }

    @Override
    public long queuedBytes() {
        return queuedBytes;
    }

    long last() {
        return flushed.getLast();
    }
}
