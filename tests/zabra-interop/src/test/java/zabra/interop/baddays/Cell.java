package zabra.interop.baddays;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** One row of the table: a harm, the role of the harmed server, and the states. */
record Cell(Harm harm, Role role, Set<State> states) {
    /** What servers must be started with. Cells with equal setups can share an ensemble. */
    record Setup(boolean old, boolean login, boolean kerberos, boolean migration) {}

    boolean is(State state) {
        return states.contains(state);
    }

    Setup setup() {
        boolean login = is(State.LOGIN);
        return new Setup(
                is(State.OLD), login, login || harm == Harm.KDC_DOWN, harm == Harm.MIGRATION);
    }

    /** For example {@code slow-disk/leader/busy,new,open,small,long}. */
    String name() {
        String words = states.stream().sorted().map(Cell::word).collect(Collectors.joining(","));
        return word(harm) + "/" + word(role) + "/" + words;
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
