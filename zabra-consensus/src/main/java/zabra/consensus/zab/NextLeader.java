package zabra.consensus.zab;

import zabra.protocol.quorum.QuorumMessage;

/**
 * The links for the next leader, which are opened during a handover, beside those of the present
 * phase. If this server will lead, others may connect and wait. Otherwise it connects to the next
 * leader and introduces itself. All other messages wait until the present leader has handed over.
 */
final class NextLeader {
    /**
     * An announced leader.
     *
     * @param epoch the epoch that this server reserves for it; 0 for none
     * @param callers the servers that wait for this server to lead
     * @param joining the phase that will begin; null if this server will lead
     */
    record Expected(long leader, long epoch, Callers callers, JoiningLeader joining) {
        /** Whether the epoch is on this server's disk, and promised to nobody else. */
        boolean isReservedIn(History history) {
            return epoch != 0 && history.acceptedEpoch() == epoch;
        }
    }

    private final PhaseContext member;

    /** Null if no leader is announced. */
    private Expected expected;

    NextLeader(PhaseContext member) {
        this.member = member;
    }

    /** See {@link PhaseContext#expectLeader}. */
    void expect(long leader, long epoch) {
        expectNobody();
        long initMillis = member.ticks(member.options().timing().initLimit());
        JoiningLeader joining =
                leader == member.sid() ? null : new JoiningLeader(member, leader, epoch);
        expected = new Expected(leader, epoch, new Callers(member, epoch, initMillis), joining);
        if (joining != null) {
            joining.prepare();
        }
    }

    /** The announced leader will not lead after all. Closes the links for it. */
    void expectNobody() {
        Expected dropped = expected;
        expected = null;
        if (dropped != null) {
            dropped.callers().close();
            if (dropped.joining() != null) {
                dropped.joining().close();
            }
        }
    }

    /**
     * That server leads now. Returns its links, or null if it was not announced. Links for any
     * other leader are closed.
     */
    Expected take(long leader) {
        Expected taken = isExpected(leader) ? expected : null;
        if (taken == null) {
            expectNobody();
        }
        expected = null;
        return taken;
    }

    private boolean isExpected(long leader) {
        return expected != null && expected.leader() == leader;
    }

    /** Whether this server will lead. */
    boolean isHere() {
        return expected != null && expected.joining() == null;
    }

    /** The connection to that leader, or the attempt to connect; null if there is none. */
    JoiningLeader joining(long leader) {
        return isExpected(leader) ? expected.joining() : null;
    }

    /** Only while {@link #isHere}. */
    void accepted(Link link) {
        expected.callers().accepted(link);
    }

    void message(Link link, QuorumMessage message) {
        if (isHere()) {
            expected.callers().message(link, message);
        } else if (expected != null) {
            expected.joining().message(link, message);
        }
    }

    void closed(Link link) {
        if (isHere()) {
            expected.callers().closed(link);
        } else if (expected != null) {
            expected.joining().closed(link);
        }
    }

    void time() {
        if (isHere()) {
            expected.callers().time();
        } else if (expected != null) {
            expected.joining().time();
        }
    }

    long nextMillis() {
        if (expected == null) {
            return Learners.NEVER;
        }
        return isHere() ? expected.callers().nextMillis() : expected.joining().nextMillis();
    }
}
