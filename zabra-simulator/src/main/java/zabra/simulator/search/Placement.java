package zabra.simulator.search;

/** A fault that a schedule could have, and the index that it would have among the steps. */
record Placement(int index, Step.Strike strike) {
    Schedule in(Schedule schedule) {
        return schedule.with(index, strike);
    }
}
