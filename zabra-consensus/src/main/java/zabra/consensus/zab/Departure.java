package zabra.consensus.zab;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.quorum.QuorumMessage.Leaving;

/**
 * The steps by which a member stops. It also keeps the links on which this server handed over its
 * leadership: closing a link loses what is queued on it, so they stay open for a while, until the
 * other sides close them.
 */
final class Departure {
    private final PhaseContext member;
    private final List<Link> farewells = new ArrayList<>();
    private long farewellsUntil = Learners.NEVER;
    private boolean begun;
    private boolean resigned;
    private boolean left;

    Departure(PhaseContext member) {
        this.member = member;
    }

    void begin() {
        begun = true;
    }

    boolean hasBegun() {
        return begun;
    }

    /** Reports that leadership was handed over, or that there was none. */
    void resigned() {
        if (begun && !resigned) {
            resigned = true;
            member.effects().resigned();
        }
    }

    /** Reports that this server may end. */
    void left() {
        resigned();
        if (!left) {
            left = true;
            member.effects().left();
        }
    }

    /**
     * Closes the link to the leader.
     *
     * @param understands whether the leader is a Zabra server, which is told that this server stops
     */
    void part(Link link, boolean understands) {
        if (begun && understands) {
            link.send(new Leaving());
            farewell(link);
        } else {
            link.close();
        }
    }

    /** Nothing is sent or read on that link any more. */
    void farewell(Link link) {
        farewells.add(link);
        farewellsUntil = member.now() + member.ticks(1);
    }

    void closed(Link link) {
        farewells.remove(link);
    }

    void time() {
        if (farewellsUntil <= member.now()) {
            farewellsUntil = Learners.NEVER;
            farewells.forEach(Link::close);
            farewells.clear();
        }
    }

    long nextMillis() {
        return farewellsUntil;
    }
}
