package zabra.network.sasl;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * How the users with passwords differ between two readings of a JAAS file.
 *
 * @param replaced the users who have another password
 */
public record UserChanges(Set<String> added, Set<String> removed, Set<String> replaced) {
    static UserChanges between(Map<String, String> before, Map<String, String> after) {
        UserChanges changes =
                new UserChanges(new TreeSet<>(after.keySet()), new TreeSet<>(), new TreeSet<>());
        changes.added.removeAll(before.keySet());
        before.forEach((user, password) -> {
            if (!after.containsKey(user)) {
                changes.removed.add(user);
            } else if (!after.get(user).equals(password)) {
                changes.replaced.add(user);
            }
        });
        return changes;
    }
}
