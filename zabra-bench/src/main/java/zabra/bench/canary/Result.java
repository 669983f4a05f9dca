package zabra.bench.canary;

import java.util.Locale;

/** What the canary says about one guarantee, or about all. */
public enum Result {
    HELD,
    BROKEN,
    /** Nothing was broken, but a check could not happen. */
    INCOMPLETE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
