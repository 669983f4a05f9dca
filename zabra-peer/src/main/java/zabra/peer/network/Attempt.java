package zabra.peer.network;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import zabra.protocol.quorum.PeerAddress;

/**
 * One attempt to connect to a server that may have several addresses. The most likely one is tried
 * first. The next one is tried, too, if the one before failed or has not answered for a moment. The
 * first connection is kept. So a host name with an old address costs no time. Loop only.
 */
final class Attempt {
    /** Longer than a connection to a running server takes. */
    static final int HEAD_START_MILLIS = 500;

    private final Loop loop;
    private final Dialer dialer;
    private final Dialer.Outcome outcome;
    private final ArrayDeque<List<PeerAddress>> left = new ArrayDeque<>();
    private final Set<PeerAddress> known = new HashSet<>();
    private Loop.Timer headStart;
    private int pending;
    private List<PeerAddress> configured;
    private boolean done;

    /** The first failure. */
    private String problem;

    /**
     * @param outcome gets the result once, never before {@link #start} returns
     */
    Attempt(Loop loop, Dialer dialer, Dialer.Outcome outcome) {
        this.loop = loop;
        this.dialer = dialer;
        this.outcome = outcome;
    }

    /**
     * Tries the first of these places.
     *
     * @param places at least one, each with all its addresses. The first is the configured one
     */
    void start(List<List<PeerAddress>> places) {
        configured = places.getFirst();
        places.forEach(this::add);
        if (left.isEmpty()) {
            left.add(List.of());
        }
        next();
    }

    /** Adds places, which are tried after the others. */
    void alsoTry(List<List<PeerAddress>> places) {
        places.forEach(this::add);
        if (!done && headStart == null && !left.isEmpty()) {
            next();
        }
    }

    private void add(List<PeerAddress> place) {
        List<PeerAddress> unknown = place.stream().filter(known::add).toList();
        if (!unknown.isEmpty()) {
            left.add(unknown);
        }
    }

    private void next() {
        if (headStart != null) {
            headStart.cancel();
            headStart = null;
        }
        List<PeerAddress> place = left.remove();
        pending++;
        if (!left.isEmpty()) {
            headStart = loop.after(HEAD_START_MILLIS, this::headStartIsOver);
        }
        if (configured.isEmpty() || configured.containsAll(place)) {
            dialer.dial(place, new Place());
        } else {
            dialer.dialAs(configured.getFirst().host(), place, new Place());
        }
    }

    private void headStartIsOver() {
        headStart = null;
        if (!done) {
            next();
        }
    }

    private final class Place implements Dialer.Outcome {
        @Override
        public void connected(Wire wire) {
            if (done) {
                wire.close();
                return;
            }
            done = true;
            outcome.connected(wire);
        }

        @Override
        public void failed(String why) {
            pending--;
            problem = problem == null ? why : problem;
            if (done) {
                return;
            }
            if (!left.isEmpty()) {
                next();
            } else if (pending == 0) {
                done = true;
                outcome.failed(problem);
            }
        }
    }
}
