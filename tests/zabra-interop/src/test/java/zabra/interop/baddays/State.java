package zabra.interop.baddays;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The states of an ensemble. Each value is followed by its opposite, and a cell has one of the two.
 */
enum State {
    BUSY,
    QUIET,
    NEW,
    OLD,
    OPEN,
    LOGIN,
    SMALL,
    LARGE,
    LONG,
    SHORT;

    /** All sets that have one value of each pair. */
    static List<Set<State>> combinations() {
        int pairs = values().length / 2;
        List<Set<State>> all = new ArrayList<>();
        for (int bits = 0; bits < 1 << pairs; bits++) {
            Set<State> states = EnumSet.noneOf(State.class);
            for (int pair = 0; pair < pairs; pair++) {
                states.add(values()[2 * pair + (bits >> pair & 1)]);
            }
            all.add(states);
        }
        return all;
    }
}
