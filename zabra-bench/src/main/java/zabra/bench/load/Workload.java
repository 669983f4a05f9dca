package zabra.bench.load;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kinds of load. The command's help describes each one. */
public enum Workload {
    READ,
    EXISTS,
    CHILDREN,
    WRITE,
    CREATE,
    EPHEMERAL,
    MIX,
    DEPTH1;

    /** As a person types it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The workload of that name, in any case. */
    public static Optional<Workload> of(String word) {
        return Arrays.stream(values()).filter(w -> w.word().equalsIgnoreCase(word)).findFirst();
    }
}
