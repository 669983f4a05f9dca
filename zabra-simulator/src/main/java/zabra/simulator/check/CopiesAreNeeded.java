package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import zabra.protocol.JuteReader;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.EnsembleId;

/**
 * A server saves a copy if, and only if, the history that replaces its own lacks one of its writes.
 * A write is a transaction that changes a znode, other than the ensemble's id.
 *
 * <p>Zxids prove nothing after lost disks, so a server needs the leader's digest to know that a
 * state contains its writes. A copy is excused if the leader could not send that digest.
 */
public final class CopiesAreNeeded implements Check {
    public static final String RULE = "no copy is saved for nothing";

    private static final String SAVED = "a dropped write is in a saved copy";

    private final RuleCounts counts;

    /** The last epoch that each server has led. */
    private final Map<String, Long> led = new LinkedHashMap<>();

    /** The end of its history that each learner has last reported. */
    private final Map<String, Long> reported = new LinkedHashMap<>();

    /** Whether the leader could read its digest at that end, when it sent its last state. */
    private final Map<String, Boolean> hadDigest = new LinkedHashMap<>();

    CopiesAreNeeded(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void sent(Ledger from, String to, String connection, QuorumMessage message) {
        if (message instanceof QuorumMessage.AckEpoch promise) {
            reported.put(from.server(), promise.lastZxid());
        } else if (message instanceof QuorumMessage.CopyRequest) {
            reported.remove(from.server());
        }
    }

    @Override
    public void serving(Ledger ledger, boolean leads, long epoch) {
        if (leads) {
            led.put(ledger.server(), epoch);
        }
    }

    /**
     * A leader sends its state.
     *
     * @param hasDigest whether the leader can read the digest that it had at a zxid
     */
    public void sendsState(String learner, LongPredicate hasDigest) {
        hadDigest.put(learner, hasDigest.test(reported.getOrDefault(learner, 0L)));
    }

    @Override
    public void replaced(
            Ledger own, NavigableMap<Long, byte[]> next, boolean byState, boolean savedCopy) {
        if (own.last() == 0) {
            return;
        }
        OptionalLong last = lastWrite(own);
        // Two histories that share a transaction are the same up to it.
        boolean dropsWrite = last.isPresent() && !next.containsKey(last.getAsLong());
        if (dropsWrite) {
            expectSaved(own, last.getAsLong(), byState, savedCopy);
        }
        boolean needless = savedCopy && !dropsWrite;
        boolean unknowable = byState && last.isPresent() && !couldGetDigest(own);
        if (counts.checkUnless(needless && unknowable, RULE) && needless) {
            throw new Violation(
                    RULE,
                    "%s saved its history up to %s before a %s, and the new history has %s"
                            .formatted(
                                    own.server(),
                                    Zxid.toString(own.last()),
                                    byState ? "state" : "truncation",
                                    last.isEmpty()
                                            ? "no write to lack"
                                            : "its last write " + Zxid.toString(last.getAsLong())));
        }
    }

    /** A former leader knows which of its own proposals it has never committed. */
    private void expectSaved(Ledger own, long write, boolean byState, boolean savedCopy) {
        boolean proposed = !byState && led.getOrDefault(own.server(), -1L) == Zxid.epoch(write);
        if (counts.checkUnless(proposed && !savedCopy, SAVED) && !savedCopy) {
            throw new Violation(
                    SAVED, own.server() + " dropped " + Zxid.toString(write) + " without a copy");
        }
    }

    /** A learner that asks for the whole state does not report the end of its history. */
    private boolean couldGetDigest(Ledger own) {
        return reported.getOrDefault(own.server(), 0L) == own.last()
                && hadDigest.getOrDefault(own.server(), false);
    }

    private static OptionalLong lastWrite(Ledger own) {
        OptionalLong last = OptionalLong.empty();
        OptionalLong digest = OptionalLong.empty();
        for (byte[] bytes : own.log.values()) {
            LoggedTxn logged = LoggedTxn.read(new JuteReader(bytes));
            boolean writes =
                    switch (logged.txn()) {
                        case Txn.CreateSession _, Txn.Check _ -> false;
                        case Txn.CloseSession _ -> !digest.equals(OptionalLong.of(logged.digest()));
                        case Txn.SetData set ->
                                !set.path().equals(EnsembleId.PATH) || logged.sessionId() != 0;
                        case Txn.Multi multi ->
                                !multi.isFailed()
                                        && !multi.parts().stream()
                                                .allMatch(Txn.Check.class::isInstance);
                        default -> !logged.txn().isFailed();
                    };
            if (writes) {
                last = OptionalLong.of(logged.zxid());
            }
            if (logged.hasDigest()) {
                digest = OptionalLong.of(logged.digest());
            }
        }
        return last;
    }
}
