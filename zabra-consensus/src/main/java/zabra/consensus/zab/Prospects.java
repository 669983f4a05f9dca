package zabra.consensus.zab;

import zabra.protocol.quorum.QuorumMessage;

/**
 * Holds the {@link Prospect}, if there is one, beside the active phase. Each of the two knows its
 * own links.
 */
final class Prospects {
    private final PhaseContext member;
    private Prospect expected;

    Prospects(PhaseContext member) {
        this.member = member;
    }

    /**
     * Prepares for the next leader, which the present one has announced.
     *
     * @param epoch reserved for it; 0 for none
     */
    void expect(long leader, long epoch) {
        expectNobody();
        expected = new Prospect(member, leader, epoch);
        expected.start();
    }

    /** There will be no such leader after all. */
    void expectNobody() {
        Prospect gone = expected;
        expected = null;
        if (gone != null) {
            gone.close();
        }
    }

    /**
     * Returns the preparations for this leader, which leads now; null if it was not announced.
     * Preparations for any other leader are dropped.
     */
    Prospect take(long leader) {
        Prospect taken = expected != null && expected.leader() == leader ? expected : null;
        if (taken == null) {
            expectNobody();
        }
        expected = null;
        return taken;
    }

    /** Whether this server will lead. */
    boolean isHere() {
        return expected != null && expected.isHere();
    }

    /** The connection to that leader, or the attempt to connect; null if there is none. */
    JoiningLeader joining(long leader) {
        return expected != null && expected.leader() == leader ? expected.joining() : null;
    }

    void accepted(Link link) {
        expected.accepted(link);
    }

    void message(Link link, QuorumMessage message) {
        if (expected != null) {
            expected.message(link, message);
        }
    }

    void closed(Link link) {
        if (expected != null) {
            expected.closed(link);
        }
    }

    void time() {
        if (expected != null) {
            expected.time();
        }
    }

    long nextMillis() {
        return expected == null ? Learners.NEVER : expected.nextMillis();
    }
}
