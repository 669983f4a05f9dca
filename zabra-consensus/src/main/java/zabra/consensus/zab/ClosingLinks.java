package zabra.consensus.zab;

import java.util.ArrayList;
import java.util.List;

/**
 * Links on which this server has sent its last message. Closing a link loses what is queued on it,
 * so they stay open until the other side closes them, or until syncLimit after the last was added,
 * because that message may wait behind data.
 */
final class ClosingLinks {
    private final PhaseContext member;
    private final List<Link> links = new ArrayList<>();
    private long deadline = Learners.NEVER;

    ClosingLinks(PhaseContext member) {
        this.member = member;
    }

    /** Nothing is sent or read on that link any more. */
    void add(Link link) {
        links.add(link);
        deadline = member.now() + member.options().timing().syncMillis();
    }

    void closed(Link link) {
        links.remove(link);
    }

    void time() {
        if (deadline <= member.now()) {
            deadline = Learners.NEVER;
            links.forEach(Link::close);
            links.clear();
        }
    }

    long nextMillis() {
        return deadline;
    }
}
