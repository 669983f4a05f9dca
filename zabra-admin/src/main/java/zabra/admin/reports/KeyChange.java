package zabra.admin.reports;

import java.util.Optional;

/**
 * What a reload does with one changed key or file. The values have no secrets.
 *
 * @param from empty for the default, and for a file
 * @param reason why the key is not applied, or what its default means; else empty
 */
public record KeyChange(
        String key, String state, Optional<String> from, Optional<String> to, String reason) {
    public static final String APPLIED = "applied";
    public static final String PLANNED = "planned";
    public static final String WAITING = "waiting";
    public static final String OVERRIDDEN = "overridden";

    public static final String NEEDS_RESTART = "needs a restart";

    public static KeyChange applied(String what) {
        return new KeyChange(what, APPLIED, Optional.empty(), Optional.empty(), "");
    }

    public static KeyChange waiting(String what) {
        return new KeyChange(what, WAITING, Optional.empty(), Optional.empty(), NEEDS_RESTART);
    }

    /** The same change in a dry run. */
    public KeyChange planned() {
        return state.equals(APPLIED) ? new KeyChange(key, PLANNED, from, to, reason) : this;
    }

    /** The line for people, without the state. */
    public String text() {
        String values =
                from.equals(to)
                        ? ""
                        : ": " + from.orElse("not set") + " -> " + to.orElse("not set");
        return key + values + (reason.isEmpty() ? "" : " (" + reason + ")");
    }
}
