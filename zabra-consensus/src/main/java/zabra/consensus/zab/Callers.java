package zabra.consensus.zab;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.FollowerInfo;
import zabra.protocol.quorum.QuorumMessage.LeaderInfo;

/** Servers that connect before this server leads. They wait without an answer until it does. */
final class Callers {
    /** A server that connected, perhaps introduced itself, and perhaps was sent LEADERINFO. */
    static final class Caller {
        private final Link link;
        private final long since;
        private final List<QuorumMessage> said = new ArrayList<>();
        private final long epoch;

        private Caller(Link link, long since, long epoch) {
            this.epoch = epoch;
            this.link = link;
            this.since = since;
        }

        Link link() {
            return link;
        }

        /** The messages that it sent. */
        List<QuorumMessage> said() {
            return said;
        }

        /** Whether it was sent LEADERINFO. */
        boolean wasInvited() {
            return epoch != 0
                    && !said.isEmpty()
                    && said.getFirst() instanceof FollowerInfo(_, LearnerInfo info)
                    && info.zabra();
        }
    }

    /** More connections than this are refused; no ensemble is so large. */
    private static final int CALLERS_MAX = 1_000;

    private final PhaseContext member;
    private final long epoch;
    private final long timeoutMillis;
    private final Map<Link, Caller> callers = new LinkedHashMap<>();

    /**
     * @param epoch the epoch that this server will certainly use if it leads, or 0 if it is not
     *     known. Callers can then get LEADERINFO already
     */
    Callers(PhaseContext member, long epoch, long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.member = member;
        this.epoch = epoch;
    }

    void accepted(Link link) {
        if (callers.size() == CALLERS_MAX) {
            link.close();
        } else {
            callers.put(link, new Caller(link, member.now(), epoch));
        }
    }

    void message(Link link, QuorumMessage message) {
        Caller who = callers.get(link);
        if (who == null) {
            return;
        }
        if (who.said.size() > (who.wasInvited() ? 1 : 0)) {
            // It must wait for an answer.
            callers.remove(link);
            link.close();
        } else {
            who.said.add(message);
            if (who.said.size() == 1 && who.wasInvited()) {
                link.send(new LeaderInfo(epoch, LearnerInfo.PROTOCOL_VERSION, true));
            }
        }
    }

    /** Stops tracking that link, and returns true, if no message has come on it before. */
    boolean release(Link link) {
        Caller who = callers.get(link);
        return who != null && who.said.isEmpty() && callers.remove(link, who);
    }

    void closed(Link link) {
        callers.remove(link);
    }

    /** The waiting callers. The caller of this method takes care of them from now on. */
    List<Caller> take() {
        List<Caller> taken = new ArrayList<>(callers.values());
        callers.clear();
        return taken;
    }

    /** Closes all connections. */
    void close() {
        callers.keySet().forEach(Link::close);
        callers.clear();
    }

    /** Closes the connections that have waited too long. */
    void time() {
        Iterator<Caller> all = callers.values().iterator();
        while (all.hasNext()) {
            Caller who = all.next();
            if (deadline(who) > member.now()) {
                return;
            }
            all.remove();
            who.link.close();
        }
    }

    private long deadline(Caller who) {
        return who.since + timeoutMillis;
    }

    long nextMillis() {
        return callers.isEmpty() ? Learners.NEVER : deadline(callers.values().iterator().next());
    }
}
