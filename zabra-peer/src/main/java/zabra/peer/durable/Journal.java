package zabra.peer.durable;

import zabra.protocol.quorum.QuorumMessage.Proposal;

/**
 * The interface to the transaction log and to the epoch files. The replica thread appends, flushes
 * and asks for steps. The implementation calls {@code Replica#durable} when everything up to a zxid
 * is on disk, and reports the outcome of each step.
 */
public interface Journal {
    /** Adds a transaction to the next batch. */
    void append(Proposal txn);

    /** The heap that appended transactions take while they wait for the disk. */
    long queuedBytes();

    /** Transactions from now on go to a new file. */
    void roll();

    /** Writes everything since the last flush as one batch. */
    void flush();

    /**
     * Writes everything that was appended, and then does a step: after all earlier transactions are
     * on disk and reported. The answer is the step with its {@link StepResult}, in the order of the
     * calls. Later transactions are written after the step.
     *
     * <p>Between a {@link DurableStep.Truncate} or {@link DurableStep.Install} and its outcome,
     * nothing may be appended and no snapshot saved, because it is not known yet what they would
     * follow.
     */
    void perform(DurableStep step);
}
