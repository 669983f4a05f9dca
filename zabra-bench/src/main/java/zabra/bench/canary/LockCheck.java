package zabra.bench.canary;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;

/**
 * Lets the sessions take turns at the usual lock: the oldest ticket holds it.
 *
 * <p>A holder may lose its session without knowing it, so two grants alone prove nothing. They do
 * if the older ticket can still be deleted afterwards, because then it has existed all the time.
 */
final class LockCheck {
    /** Servers that keep ephemerals must not make the canary fill the tree. */
    private static final int TICKETS_MAX = 64;

    /** The list of children in which a session's ticket was the oldest. */
    private record Grant(Ticket ticket, Answer list) {}

    private static final class Contender {
        @Nullable Ticket ticket;
        @Nullable Answer taken;
        @Nullable Grant grant;

        /** A grant for a newer ticket, which came before the release of this one was sent. */
        @Nullable Grant rival;

        boolean isMissing;
        boolean isReleasing;

        /** The tickets of this session in its last list; -1 if that is unknown. */
        int count = -1;

        /** An unanswered delete may remove a ticket at any later time. */
        boolean hasUnansweredRelease;
    }

    private final Probes probes;
    private final Verdict verdict;
    private final Set<Integer> open;
    private final Map<Integer, Contender> contenders = new TreeMap<>();
    private int children;

    /** Only the tickets of the {@code open} sessions count. */
    LockCheck(Probes probes, Verdict verdict, Set<Integer> open) {
        this.probes = probes;
        this.verdict = verdict;
        this.open = open;
    }

    /** The session's next requests. A list follows a write, so it is current. */
    List<Probe> plan(int session) {
        Contender own = contenders.computeIfAbsent(session, _ -> new Contender());
        if (own.ticket != null && (own.grant != null || own.isMissing)) {
            own.isReleasing = true;
            String path = Paths.child(probes.znode, own.ticket.name());
            return List.of(probes.of(Action.RELEASE, path), probes.of(Action.SET));
        }
        if (own.count == 0 && children < TICKETS_MAX) {
            own.count = -1;
            return List.of(probes.ticket(session), probes.of(Action.SET), probes.of(Action.LIST));
        }
        return List.of(probes.of(Action.SET), probes.of(Action.LIST));
    }

    boolean hasTicket(int session) {
        Contender own = contenders.get(session);
        return own != null && own.ticket != null;
    }

    /**
     * @param hasWritten whether the write among the answers has succeeded
     */
    void judge(int session, List<Answer> answers, boolean hasWritten) {
        Contender own = contenders.get(session);
        if (own == null) {
            return;
        }
        for (Answer answer : answers) {
            if (answer.action() == Action.RELEASE) {
                onRelease(own, answer, hasWritten);
            } else if (answer.succeeded(Action.TAKE)) {
                own.taken = answer;
                Ticket.in(answer, probes.run).forEach(ticket -> own.ticket = ticket);
            } else if (answer.succeeded(Action.LIST) && hasWritten) {
                onList(session, own, answer);
            }
        }
    }

    private void onList(int session, Contender own, Answer list) {
        children = list.content().names().size();
        List<Ticket> all =
                Ticket.in(list, probes.run).stream()
                        .filter(ticket -> open.contains(ticket.session()))
                        .toList();
        List<Ticket> mine = all.stream().filter(ticket -> ticket.session() == session).toList();
        if (own.taken != null) {
            long serial = own.taken.probe().serial();
            verdict.check(
                    Guarantee.WRITE_ONCE,
                    mine.stream().filter(ticket -> ticket.serial() == serial).count() <= 1,
                    "The canary sent this create once, but it made two znodes.",
                    own.taken,
                    list);
        }
        own.count = mine.size();
        own.isMissing = own.ticket != null && !mine.contains(own.ticket);
        if (!own.isMissing && !mine.isEmpty()) {
            own.ticket = mine.getFirst();
            if (all.getFirst().session() == session) {
                onGrant(own, new Grant(mine.getFirst(), list));
            }
        }
    }

    private void onGrant(Contender own, Grant grant) {
        for (Contender other : contenders.values()) {
            if (other.grant == null) {
                continue;
            }
            if (other.grant.ticket().sequence() > grant.ticket().sequence()) {
                own.rival = other.grant;
            } else if (!other.isReleasing) {
                other.rival = grant;
            }
        }
        own.grant = grant;
    }

    private void onRelease(Contender own, Answer release, boolean hasWritten) {
        if (release.code() == ErrorCode.OK && own.grant != null) {
            verdict.check(
                    Guarantee.ONE_HOLDER,
                    own.rival == null,
                    "Two sessions each saw their own ticket as the oldest, and the older ticket"
                            + " was deleted only afterwards.",
                    own.grant.list(),
                    (own.rival == null ? own.grant : own.rival).list(),
                    release);
        } else if (release.code() == ErrorCode.NONODE && hasWritten && !own.hasUnansweredRelease) {
            verdict.disturbed(
                    Gap.EPHEMERAL,
                    release,
                    "Somebody has deleted an ephemeral below "
                            + probes.znode
                            + ". If nobody did, the servers have removed it while its session"
                            + " lived.");
        }
        own.hasUnansweredRelease |= release.isUnanswered();
        own.count = release.code() == ErrorCode.OK && own.count == 1 ? 0 : -1;
        own.ticket = null;
        own.grant = null;
        own.rival = null;
        own.isMissing = false;
        own.isReleasing = false;
    }

    void forget(int session) {
        contenders.remove(session);
    }
}
