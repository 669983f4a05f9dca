package zabra.tree.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Every order and delay of a learner's replies to pings, for one session with a live client. The
 * shipped {@link TrackedSession} decides whether the session expires. The model keeps only ages, so
 * it has few states although time has no end.
 *
 * <p>Pings and leases take no time, and the learner sends to its client whenever the lease allows
 * it. The leader then assumes the longest silence, and the client believes in its connection for
 * the longest time.
 */
final class LeaseModel {
    private static final int TIMEOUT = 6;
    private static final int LEASE = TIMEOUT / 3;
    private static final int CLIENT_PINGS_AFTER = TIMEOUT / 3;
    private static final int CLIENT_GIVES_UP_AFTER = 2 * TIMEOUT / 3;

    /** A session expires up to one tick late. No greater age makes a difference. */
    private static final int AGE_MAX = TIMEOUT + 1;

    /** No greater age of a ping or a lease makes a difference. */
    private static final int REPLY_AGE_MAX = 4;

    /**
     * @param reports whether the reply names the session
     * @param confirms whether its lease confirms the last report of the session
     */
    private record Reply(boolean onLink, int age, boolean reports, boolean confirms) {}

    private static final class State {
        // The client and its learner.
        int requestAge;
        int answerAge;
        int leaseAge;
        boolean touched;
        boolean unconfirmed;
        boolean reportedOnLink;

        // The leader.
        int heardAge;
        int arrivalAge;
        int askedAge;
        boolean hasReporter = true;
        boolean expired;

        List<Reply> underWay = List.of();
        State before;
        String step = "";

        State then(String what) {
            State next = new State();
            next.requestAge = requestAge;
            next.answerAge = answerAge;
            next.leaseAge = leaseAge;
            next.touched = touched;
            next.unconfirmed = unconfirmed;
            next.reportedOnLink = reportedOnLink;
            next.heardAge = heardAge;
            next.arrivalAge = arrivalAge;
            next.askedAge = askedAge;
            next.hasReporter = hasReporter;
            next.underWay = underWay;
            next.before = this;
            next.step = what;
            return next;
        }

        long key() {
            long key = 1;
            for (int age :
                    new int[] {requestAge, answerAge, leaseAge, heardAge, arrivalAge, askedAge}) {
                key = key << 3 | age;
            }
            key = append(key, touched, unconfirmed, reportedOnLink, hasReporter);
            for (Reply reply : underWay) {
                key = append(key << 3 | reply.age, reply.onLink, reply.reports, reply.confirms);
            }
            return key;
        }

        private static long append(long key, boolean... bits) {
            long longer = key;
            for (boolean bit : bits) {
                longer = longer << 1 | (bit ? 1 : 0);
            }
            return longer;
        }
    }

    /** A mistake that the model must find. */
    enum Mistake {
        NONE,
        /** The leader takes the arrival of a reply for the time at which it was made. */
        ARRIVAL_COUNTS,
        /** A reply does not repeat what the other connection still carries. */
        NO_REPETITION
    }

    private final int lateMax;
    private final Mistake mistake;
    private final Set<Long> seen = new HashSet<>();

    /**
     * @param lateMax how many replies may be under way at once
     */
    LeaseModel(int lateMax, Mistake mistake) {
        this.lateMax = lateMax;
        this.mistake = mistake;
    }

    int states() {
        return seen.size();
    }

    /** The fewest steps after which the session expires while its client seems connected. */
    Optional<List<String>> findEarlyExpiry() {
        ArrayDeque<State> open = new ArrayDeque<>(List.of(new State()));
        while (!open.isEmpty()) {
            for (State next : successors(open.remove())) {
                if (next.expired && next.answerAge < CLIENT_GIVES_UP_AFTER) {
                    return Optional.of(stepsTo(next));
                }
                if (!next.expired && seen.add(next.key())) {
                    open.add(next);
                }
            }
        }
        return Optional.empty();
    }

    private static List<String> stepsTo(State last) {
        return Stream.iterate(last, state -> state.before != null, state -> state.before)
                .map(state -> state.step)
                .toList()
                .reversed();
    }

    private List<State> successors(State state) {
        List<State> all = new ArrayList<>(List.of(request(state)));
        if (state.requestAge < CLIENT_PINGS_AFTER && state.heardAge < AGE_MAX) {
            all.add(passTime(state));
        }
        if (state.heardAge >= TIMEOUT) {
            all.add(due(state));
        }
        for (boolean onLink : List.of(true, false)) {
            if (state.underWay.size() < lateMax) {
                all.add(reply(state, onLink));
            }
            Optional<Reply> first =
                    state.underWay.stream().filter(each -> each.onLink == onLink).findFirst();
            if (first.isPresent()) {
                all.add(arrive(state, first.get()));
                all.add(lease(arrive(state, first.get()), first.get()));
            }
            if (first.isPresent() && !onLink) {
                all.add(without(state.then("a reply is lost"), first.get()));
            }
        }
        return all;
    }

    private static State request(State state) {
        State next = state.then("the client sends a request");
        next.requestAge = 0;
        next.touched = true;
        return next;
    }

    private static State passTime(State state) {
        State next = state.then("time passes");
        next.requestAge++;
        next.heardAge++;
        next.arrivalAge = Math.min(state.arrivalAge + 1, AGE_MAX);
        next.askedAge = older(state.askedAge);
        next.leaseAge = Math.min(state.leaseAge + 1, LEASE + 1);
        next.answerAge =
                next.leaseAge <= LEASE ? 0 : Math.min(state.answerAge + 1, CLIENT_GIVES_UP_AFTER);
        next.underWay =
                state.underWay.stream()
                        .map(each ->
                                new Reply(
                                        each.onLink, older(each.age), each.reports, each.confirms))
                        .toList();
        return next;
    }

    private static int older(int age) {
        return Math.min(age + 1, REPLY_AGE_MAX);
    }

    /** As in {@code PingReplies}. */
    private State reply(State state, boolean onLink) {
        State next = state.then("the learner replies on " + connection(onLink));
        boolean repeats =
                state.unconfirmed
                        && !(onLink && state.reportedOnLink)
                        && mistake != Mistake.NO_REPETITION;
        List<Reply> replies = new ArrayList<>();
        for (Reply each : state.underWay) {
            replies.add(
                    new Reply(
                            each.onLink, each.age, each.reports, each.confirms && !state.touched));
        }
        // The order between the two connections makes no difference, so the link comes first.
        int place = onLink ? (int) replies.stream().filter(Reply::onLink).count() : replies.size();
        replies.add(place, new Reply(onLink, 0, state.touched || repeats, true));
        next.underWay = replies;
        next.unconfirmed |= state.touched;
        next.reportedOnLink = onLink || (state.reportedOnLink && !state.touched);
        next.touched = false;
        return next;
    }

    private State arrive(State state, Reply reply) {
        State next = without(state.then("a reply arrives on " + connection(reply.onLink)), reply);
        next.arrivalAge = 0;
        next.askedAge = mistake == Mistake.ARRIVAL_COUNTS ? 0 : Math.min(state.askedAge, reply.age);
        if (reply.reports) {
            next.heardAge = 0;
            next.hasReporter = true;
        }
        return next;
    }

    private static State lease(State state, Reply reply) {
        State next = state.then("its lease arrives");
        next.leaseAge = Math.min(state.leaseAge, reply.age);
        next.answerAge = next.leaseAge <= LEASE ? 0 : state.answerAge;
        next.unconfirmed &= !reply.confirms;
        return next;
    }

    private static State without(State state, Reply reply) {
        state.underWay = new ArrayList<>(state.underWay);
        state.underWay.remove(reply);
        return state;
    }

    /** The present time is 0. */
    private static State due(State state) {
        TrackedSession session =
                new TrackedSession(
                        1, TIMEOUT, new HearingClock(1), new TouchedSessions(), -state.heardAge);
        if (state.hasReporter) {
            SessionReporter learner = new SessionReporter();
            learner.reported(-state.askedAge, -state.arrivalAge);
            session.attach(learner, TIMEOUT);
        }
        session.allowForLostReports();

        State next = state.then("the session is due");
        // The allowance begins now, and lasts a timeout. So it covers the whole extension.
        next.heardAge =
                (int) -Math.max(session.heardHearingMillis(), session.extendedHearingMillis());
        next.hasReporter = false;
        next.expired = next.heardAge >= TIMEOUT;
        return next;
    }

    private static String connection(boolean onLink) {
        return onLink ? "the link" : "the election connection";
    }
}
