package zabra.network.sasl;

import java.util.Set;
import java.util.TreeSet;

/**
 * How the users with passwords differ between two readings of a JAAS file.
 *
 * @param replaced the users whose present or old password differs
 */
public record UserChanges(Set<String> added, Set<String> removed, Set<String> replaced) {
    static UserChanges between(Passwords before, Passwords after) {
        Set<String> users = after.present().keySet();
        UserChanges changes =
                new UserChanges(new TreeSet<>(users), new TreeSet<>(), new TreeSet<>());
        for (String user : before.present().keySet()) {
            changes.added.remove(user);
            if (!users.contains(user)) {
                changes.removed.add(user);
            } else if (!after.of(user).equals(before.of(user))) {
                changes.replaced.add(user);
            }
        }
        return changes;
    }
}
