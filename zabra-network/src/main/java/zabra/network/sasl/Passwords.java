package zabra.network.sasl;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The passwords with which users can log in.
 *
 * @param present the password of each user
 * @param old a second password of some of these users, while their clients change to the first
 */
record Passwords(Map<String, String> present, Map<String, String> old) {
    static final Passwords NONE = new Passwords(Map.of(), Map.of());

    Passwords {
        present = Map.copyOf(present);
        old = Map.copyOf(old);
    }

    /** Gives the user this password, and no old one. */
    Passwords with(String user, String password) {
        Map<String, String> more = new HashMap<>(present);
        more.put(user, password);
        Map<String, String> fewer = new HashMap<>(old);
        fewer.remove(user);
        return new Passwords(more, fewer);
    }

    /** The present password of a known user, and then the old one if there is one. */
    List<String> of(String user) {
        return old.containsKey(user)
                ? List.of(present.get(user), old.get(user))
                : List.of(present.get(user));
    }

    boolean accepts(String user, String password) {
        return present.containsKey(user) && of(user).contains(password);
    }

    /** Whether each login that the other passwords accept succeeds with these, too. */
    boolean acceptsAll(Passwords other) {
        return other.present.keySet().stream()
                .allMatch(user -> other.of(user).stream().allMatch(each -> accepts(user, each)));
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "Passwords" + present.keySet();
    }
}
