package zabra.tools.certificates;

import java.util.Locale;

/**
 * The steps in which a new authority replaces the present one. No step distrusts a certificate of
 * the step before.
 */
public enum AuthorityStep {
    /** Everybody trusts both authorities. */
    ADD,
    /** The new authority signs all certificates. */
    SWITCH,
    /** Everybody trusts only the new authority. */
    REMOVE;

    AuthorityStep next() {
        return switch (this) {
            case ADD -> SWITCH;
            case SWITCH -> REMOVE;
            case REMOVE -> ADD;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
