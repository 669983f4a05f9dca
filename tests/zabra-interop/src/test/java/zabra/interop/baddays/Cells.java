package zabra.interop.baddays;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses one cell for each harm and role, with states such that every pair of values occurs. */
final class Cells {
    /** Combinations that are known to be hard. The other states of these cells are free. */
    private static final List<Cell> HARD =
            List.of(
                    hard(Harm.BANDWIDTH, Role.LEADER, State.LARGE, State.SHORT),
                    hard(Harm.BANDWIDTH, Role.OBSERVER, State.LARGE, State.SHORT),
                    hard(Harm.CUT, Role.LEADER, State.LOGIN, State.SHORT),
                    hard(Harm.SLOW_DISK, Role.LEADER, State.LONG),
                    hard(Harm.HANGING_DISK, Role.LEADER, State.LONG),
                    hard(Harm.PAUSE, Role.LEADER, State.OLD, State.SHORT),
                    hard(Harm.FULL_DISK, Role.LEADER, State.LARGE),
                    hard(Harm.SLOW_NAMES, Role.LEADER, State.OPEN),
                    hard(Harm.SLOW_NAMES, Role.FOLLOWER),
                    hard(Harm.KILL, Role.LEADER));

    private final List<Cell> chosen = new ArrayList<>();
    private final Set<Set<Enum<?>>> covered = new HashSet<>();

    private Cells() {}

    private static Cell hard(Harm harm, Role role, State... states) {
        return new Cell(harm, role, EnumSet.of(State.BUSY, states));
    }

    /** The same cells at each call, by harm and role. */
    static List<Cell> all() {
        Cells cells = new Cells();
        HARD.forEach(cells::complete);
        List<Role> roles = new ArrayList<>(List.of(Role.values()));
        for (Harm harm : Harm.values()) {
            // Each harm begins with another role, so that no role gets all the quiet cells.
            roles.add(roles.removeFirst());
            for (Role role : roles) {
                if (HARD.stream().noneMatch(cell -> cell.harm() == harm && cell.role() == role)) {
                    cells.complete(new Cell(harm, role, Set.of()));
                }
            }
        }
        return cells.chosen.stream()
                .sorted(Comparator.comparing(Cell::harm).thenComparing(Cell::role))
                .toList();
    }

    /** Adds the states that give the most new pairs. Of equal ones, busy and rare states win. */
    private void complete(Cell partial) {
        Cell best =
                State.combinations().stream()
                        .filter(states -> states.containsAll(partial.states()))
                        .map(states -> new Cell(partial.harm(), partial.role(), states))
                        .max(
                                Comparator.<Cell>comparingLong(cell ->
                                                newPairs(cell)
                                                        .filter(pair -> pair.contains(cell.harm()))
                                                        .count())
                                        .thenComparing(cell -> cell.is(State.BUSY))
                                        .thenComparingLong(cell -> newPairs(cell).count())
                                        .thenComparingLong(cell -> -uses(cell.states())))
                        .orElseThrow();
        covered.addAll(newPairs(best).toList());
        chosen.add(best);
    }

    private long uses(Set<State> states) {
        return chosen.stream().filter(cell -> cell.states().equals(states)).count();
    }

    private Stream<Set<Enum<?>>> newPairs(Cell cell) {
        List<Enum<?>> values = new ArrayList<>(cell.states());
        values.add(cell.harm());
        values.add(cell.role());
        return values.stream()
                .flatMap(a ->
                        values.stream().filter(b -> !a.equals(b)).map(b -> Set.<Enum<?>>of(a, b)))
                .filter(pair -> !covered.contains(pair));
    }
}
