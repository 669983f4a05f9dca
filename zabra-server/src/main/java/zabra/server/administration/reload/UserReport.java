package zabra.server.administration.reload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.reports.KeyChange;
import zabra.network.sasl.SaslServers;
import zabra.network.sasl.UserChanges;
import zabra.protocol.Id;
import zabra.server.serving.start.StartInputs;

/** What a reload changes about the users in the JAAS file and in its {@code usersDirectory}. */
record UserReport(StartInputs before, StartInputs after) {
    private static final int NAMES_MAX = 100;

    private UserChanges ofClients() {
        return SaslServers.changes(before.logins().clients(), after.logins().clients());
    }

    List<KeyChange> changes() {
        List<KeyChange> all = new ArrayList<>(changes(ofClients(), ""));
        after.logins()
                .servers()
                .ifPresent(own ->
                        all.addAll(
                                changes(
                                        own.changesSince(before.logins().servers().orElseThrow()),
                                        " for servers")));
        return all;
    }

    private static List<KeyChange> changes(UserChanges users, String section) {
        return Stream.of(
                        change("new users" + section, users.added()),
                        change("removed users" + section, users.removed()),
                        change("new passwords" + section, users.replaced()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<KeyChange> change(String what, Set<String> users) {
        return Optional.of(users)
                .filter(some -> !some.isEmpty())
                .map(some -> KeyChange.applied(what + ": " + names(some)));
    }

    private static String names(Set<String> users) {
        return users.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (users.size() > NAMES_MAX ? ", and " + (users.size() - NAMES_MAX) + " more" : "");
    }

    /** The identities that can no longer log in. */
    Set<Id> removed() {
        return ofClients().removed().stream()
                .map(user -> before.logins().clients().orElseThrow().identities(user).getFirst())
                .collect(Collectors.toSet());
    }

    /** A sentence for each new user whom the configuration has named before the user existed. */
    List<String> newPrivileges(Privileges privileges) {
        return ofClients().added().stream()
                .filter(user ->
                        privileges.has(
                                after.config(),
                                after.logins().clients().orElseThrow().identities(user)))
                .limit(NAMES_MAX)
                .map(user -> "The new user " + user + " will be an administrator or a super user.")
                .toList();
    }

    /** The mistakes in the files that the server has not logged yet. */
    List<String> warnings() {
        List<String> found = new ArrayList<>(warnings(after));
        found.removeAll(warnings(before));
        return found;
    }

    private static List<String> warnings(StartInputs inputs) {
        return inputs.logins().clients().map(SaslServers::warnings).orElse(List.of());
    }
}
