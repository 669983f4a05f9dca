package zabra.interop.baddays;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** One row of the table: a harm, the role of the harmed server, and the states. */
record Cell(Harm harm, Role role, Set<State> states) implements Case {
    boolean is(State state) {
        return states.contains(state);
    }

    @Override
    public Setup setup() {
        boolean login = is(State.LOGIN);
        return new Setup(
                is(State.OLD),
                login,
                login || harm == Harm.KDC_DOWN,
                harm == Harm.MIGRATION,
                false);
    }

    /** For example {@code slow-disk/leader/busy,new,open,small,long}. */
    @Override
    public String title() {
        String words = states.stream().sorted().map(Cell::word).collect(Collectors.joining(","));
        return word(harm) + "/" + word(role) + "/" + words;
    }

    @Override
    public Outcome run(Site site) throws Exception {
        try (Trial trial = new Trial(site, this)) {
            return trial.run();
        }
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
