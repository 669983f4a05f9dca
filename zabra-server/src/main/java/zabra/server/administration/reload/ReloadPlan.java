package zabra.server.administration.reload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import zabra.admin.reports.KeyChange;
import zabra.server.config.ConfigChange;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigOrigin;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.StartFiles;
import zabra.server.selfcheck.forecast.NextStart;
import zabra.server.serving.ports.ServerLogins;
import zabra.server.serving.start.StartInputs;

/** What a server's files would change. To make a plan changes nothing, and asks no other member. */
record ReloadPlan(
        StartInputs next,
        UserReport users,
        List<KeyChange> changes,
        List<String> warnings,
        boolean looksCut) {

    /** Fails if a file is wrong, or if the server would not start with the files. */
    static ReloadPlan read(StartInputs present, NextStart start)
            throws IOException, ConfigException {
        ConfigOrigin origin = present.config().origin();
        if (!origin.isRepeatable() || origin.file().isEmpty()) {
            throw new IOException(
                    "This server has not read its settings from a file. Restart the server to"
                            + " change them.");
        }
        LoadedConfig loaded = origin.readAgain();
        ConfigChange change = new ConfigChange(present.config(), loaded);
        ServerConfig next = change.merge();
        List<KeyChange> changes =
                new ArrayList<>(start.checkFiles(loaded.config(), change.changes()));
        changes.addAll(change.overridden());
        ServerLogins logins = present.logins().readAgain(present.config(), next);
        StartFiles.changed(present.logins().files(), logins.files())
                .forEach(file -> changes.add(KeyChange.applied("the logins in " + file)));
        if (logins.admitsNobody(next.auth())) {
            throw new IOException(
                    "The file requires a SASL login, but the server has no users, so no client"
                            + " could connect.");
        }
        boolean looksCut =
                !loaded.config().origin().text().endsWith("\n")
                        && changes.stream().anyMatch(ReloadPlan::losesText);
        StartInputs inputs = new StartInputs(next, logins, FutureMembers.in(loaded.config(), next));
        changes.addAll(FutureMembers.changes(present, inputs));
        UserReport users = new UserReport(present, inputs);
        changes.addAll(users.changes());
        return new ReloadPlan(
                users.after(),
                users,
                changes,
                Stream.of(change.newWarnings(), users.warnings(), UnknownEntries.in(next))
                        .flatMap(List::stream)
                        .toList(),
                looksCut);
    }

    /**
     * Stands for these changes. The risks follow from them, except for the clients, which move
     * between the servers.
     */
    String confirmation() {
        List<?> facts =
                changes.stream()
                        .map(each -> List.of(each.key(), each.state(), each.from(), each.to()))
                        .toList();
        return UUID.nameUUIDFromBytes(
                        List.of(facts, looksCut).toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private static boolean losesText(KeyChange change) {
        String after = change.to().orElse("");
        return change.from()
                .filter(before -> before.length() > after.length() && before.startsWith(after))
                .isPresent();
    }
}
