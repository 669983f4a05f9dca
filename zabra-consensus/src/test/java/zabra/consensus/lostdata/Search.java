package zabra.consensus.lostdata;

import java.util.ArrayDeque;
import java.util.Deque;

/** Visits each state of a setup, the nearest first, until one breaks a rule. */
final class Search {
    enum Verdict {
        HOLDS,
        /** A leader serves without the acknowledged write. */
        LOSS,
        /** All servers run, and no quorum can serve. */
        STUCK
    }

    /**
     * @param steps the shortest way to the state that breaks a rule, with one step in each line
     */
    record Result(Verdict verdict, int states, String steps) {
        @Override
        public String toString() {
            return verdict + " after " + states + " states" + steps;
        }
    }

    /** A step, and the steps before it. */
    private record Trail(Trail earlier, Step step) {
        @Override
        public String toString() {
            return earlier == null ? "" : earlier + "\n  " + step;
        }
    }

    private Search() {}

    static Result run(Setup setup) {
        Members members = new Members(setup);
        Steps steps = new Steps(setup, members);
        Healing healing = new Healing(setup, members, steps);
        Visited visited = new Visited(setup);
        Deque<Trail> open = new ArrayDeque<>();
        open.add(new Trail(null, new Step(0, "begins", 0, setup.first())));
        while (!open.isEmpty()) {
            Trail trail = open.remove();
            State state = trail.step.after();
            if (Promise.isBroken(state)) {
                return new Result(Verdict.LOSS, visited.size(), trail.toString());
            }
            if (!healing.isPossible(state)) {
                return new Result(Verdict.STUCK, visited.size(), trail.toString());
            }
            if (setup.promise().hasEnded(state, setup, members)) {
                continue;
            }
            for (Step step : steps.all(state)) {
                if (visited.add(step.after())) {
                    open.add(new Trail(trail, step));
                }
            }
        }
        return new Result(Verdict.HOLDS, visited.size(), "");
    }
}
