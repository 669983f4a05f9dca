package zabra.server.verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.consensus.quorum.Membership;
import zabra.server.findings.Finding;
import zabra.server.findings.Finding.Severity;
import zabra.server.findings.FindingKind;
import zabra.server.reports.ServerFacts;
import zabra.server.reports.ServerFacts.Backup;
import zabra.server.survey.MemberStatus;

/**
 * Compares and merges the {@link ServerFacts} of all servers. What concerns every server is fine
 * only if every server has answered.
 */
record FactFindings(Optional<Membership> members, List<MemberStatus> servers) {

    /** The age at which the chart's alert begins. */
    private static final long CONTINUOUS_MILLIS_MAX = 60_000;

    /** Machines of one size do not report quite the same memory. */
    private static final double MEMORY_SHARE_MIN = 0.9;

    private Stream<ServerFacts> facts() {
        return servers.stream().flatMap(server -> server.facts().stream());
    }

    private boolean isComplete() {
        return facts().filter(ServerFacts::complete).count() == servers.size();
    }

    Set<String> accepted() {
        return facts().flatMap(each -> each.accepted().stream()).collect(Collectors.toSet());
    }

    Optional<Long> writeAgeMillis() {
        return facts().flatMap(each -> each.state().writeAgeMillis().stream()).min(Long::compare);
    }

    Optional<Backup> newestBackup() {
        return facts().flatMap(each -> each.evidence().backup().stream())
                .min(Comparator.comparingLong(Backup::ageMillis));
    }

    List<Finding> all() {
        List<Finding> found = new ArrayList<>(differences());
        // A build without its revision cannot be compared.
        boolean comparable = servers.stream().noneMatch(one -> one.version().endsWith("unknown"));
        if (found.isEmpty() && comparable && isComplete() && servers.size() > 1) {
            found.add(
                    FindingKind.ENSEMBLE_ALIKE.fine(
                            "All servers have the same version and settings."));
        }
        Optional<Finding> store = store();
        backup().filter(age ->
                        age.severity() != Severity.OK
                                || store.filter(one -> one.severity() == Severity.WARNING)
                                        .isEmpty())
                .ifPresent(found::add);
        store.ifPresent(found::add);
        found.addAll(own());
        return found;
    }

    /** Names the time of the last write, as far as it is known. */
    String lastWrite() {
        return writeAgeMillis()
                .map(age -> "The last write was committed " + Finding.duration(age) + " ago.")
                .orElseGet(() ->
                        facts().map(each -> each.state().uptimeMillis())
                                .max(Long::compare)
                                .filter(uptime -> uptime > 0)
                                .map(uptime ->
                                        "No write was seen since the start, "
                                                + Finding.duration(uptime)
                                                + " ago.")
                                .orElse("The time of the last write is unknown."));
    }

    private Optional<Finding> backup() {
        String remedy = "Run zabra backup --to STORE beside two servers: docs/backup.md";
        Optional<Backup> newest = newestBackup();
        if (newest.isEmpty()) {
            if (isComplete()) {
                return Optional.of(
                        FindingKind.BACKUP_NONE.found("No server knows of a backup.", remedy));
            }
            return Optional.of(
                            FindingKind.BACKUP_UNKNOWN.found(
                                    "It is unknown whether there is a backup."))
                    .filter(_ -> servers.stream().anyMatch(MemberStatus::hasAnswered));
        }
        Backup backup = newest.get();
        String text = "The newest backup is " + Finding.duration(backup.ageMillis()) + " old.";
        if (backup.ageMillis()
                <= (backup.continuous() ? CONTINUOUS_MILLIS_MAX : Backup.SINGLE_MILLIS_MAX)) {
            return Optional.of(FindingKind.BACKUP_GOOD.fine(text));
        }
        return Optional.of(
                FindingKind.BACKUP_OLD.found(
                        text,
                        backup.continuous()
                                ? "The continuous backup has stopped, or fails. Read its output."
                                : remedy));
    }

    /** Only a continuous backup can keep its evidence recent. */
    private Optional<Finding> store() {
        List<MemberStatus> refused =
                servers.stream()
                        .filter(server ->
                                server.facts()
                                        .flatMap(facts -> facts.evidence().store())
                                        .filter(store -> !store.restorable())
                                        .isPresent())
                        .toList();
        if (!refused.isEmpty()) {
            return Optional.of(
                    FindingKind.BACKUP_UNRESTORABLE
                            .found(
                                    "A restore would refuse the store of the backup, or ask a"
                                            + " question.")
                            .about(Findings.names(refused)));
        }
        if (newestBackup()
                .filter(backup ->
                        backup.continuous() && backup.ageMillis() <= CONTINUOUS_MILLIS_MAX)
                .isEmpty()) {
            return Optional.empty();
        }
        if (facts().flatMap(facts -> facts.evidence().store().stream())
                .anyMatch(store -> store.ageMillis() <= ServerFacts.EVIDENCE_MILLIS_MAX)) {
            return Optional.of(
                    FindingKind.BACKUP_RESTORABLE.fine(
                            "A restore would take the store without a question."));
        }
        return Optional.of(
                FindingKind.BACKUP_STORE_UNKNOWN.found(
                        "It is unknown whether a restore would take the store.",
                        "Ask again in a minute. The backup and its server need release 0.5.0."));
    }

    private List<Finding> differences() {
        List<Finding> found = new ArrayList<>();
        Set<String> versions = new TreeSet<>();
        Map<String, Map<String, List<MemberStatus>>> settings = new TreeMap<>();
        for (MemberStatus server : servers) {
            versions.add(server.version());
            for (var setting : server.facts().map(ServerFacts::settings).orElse(List.of())) {
                settings.computeIfAbsent(setting.key(), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(setting.value(), _ -> new ArrayList<>())
                        .add(server);
            }
            server.facts()
                    .flatMap(ServerFacts::membership)
                    .filter(theirs ->
                            members.filter(all -> !all.hasSameMembers(theirs)).isPresent())
                    .map(theirs -> Findings.otherMembers(theirs.members().keySet()))
                    .ifPresent(one -> found.add(one.about(Findings.names(List.of(server)))));
        }
        versions.remove("");
        if (versions.size() > 1) {
            found.add(Findings.versionsDiffer(versions));
        }
        settings.forEach((key, values) -> {
            if (values.size() > 1) {
                found.add(settingDiffers(key, values));
            }
        });
        memory().ifPresent(found::add);
        return found;
    }

    private static Finding settingDiffers(String key, Map<String, List<MemberStatus>> values) {
        return FindingKind.ENSEMBLE_SETTINGS.found(
                values.entrySet().stream()
                        .map(each ->
                                (each.getKey().isEmpty() ? "not set" : each.getKey())
                                        + " on "
                                        + Findings.names(each.getValue()))
                        .collect(Collectors.joining(", but ", "The setting " + key + " is ", ".")));
    }

    private Optional<Finding> memory() {
        LongSummaryStatistics budgets =
                facts().mapToLong(each -> each.state().memoryBytes())
                        .filter(bytes -> bytes > 0)
                        .summaryStatistics();
        if (budgets.getMin() >= MEMORY_SHARE_MIN * budgets.getMax()) {
            return Optional.empty();
        }
        return Optional.of(
                FindingKind.ENSEMBLE_MEMORY.found(
                        "The memory budgets range from %s to %s MiB, so a leader can accept more data than another server holds."
                                .formatted(budgets.getMin() >> 20, budgets.getMax() >> 20)));
    }

    /** Servers that have found the same share a line. */
    private List<Finding> own() {
        Map<Finding, List<MemberStatus>> finders = new LinkedHashMap<>();
        for (MemberStatus server : servers) {
            List<Finding> found = new ArrayList<>();
            server.facts()
                    .ifPresent(facts -> facts.findings().forEach(one -> found.add(one.finding())));
            if (server.hasAnswered() && server.facts().filter(ServerFacts::complete).isEmpty()) {
                found.add(unseen(server));
            } else if (server.facts().filter(facts -> !facts.predicts()).isPresent()) {
                found.add(
                        Findings.restartUnknown(
                                "its release does not check that", "Update the server."));
            }
            found.forEach(one -> finders.computeIfAbsent(one, _ -> new ArrayList<>()).add(server));
        }
        List<Finding> merged = new ArrayList<>();
        finders.forEach((finding, some) -> {
            if (some.size() == servers.size()) {
                merged.add(finding);
            } else if (finding.severity() != Severity.OK || finding.is(FindingKind.ACCESS_RULES)) {
                merged.add(finding.about(Findings.names(some)));
            }
        });
        return merged;
    }

    private static Finding unseen(MemberStatus server) {
        return FindingKind.SERVER_DETAILS_UNKNOWN.found(
                "Limits, disks, certificates, ACLs and saved copies could not be seen.",
                remedyOfUnseen(server));
    }

    private static String remedyOfUnseen(MemberStatus server) {
        if (server.isZooKeeper()) {
            return "ZooKeeper does not tell them. Run zabra check zoo.cfg on its machine.";
        }
        if (server.facts().flatMap(facts -> facts.state().time()).isPresent()) {
            return "The server could not read its dataDir or its tree in time. Look at its disk.";
        }
        return "Run zabra status zoo.cfg as the server's user, or ask as an administrator:"
                + " docs/security.md#who-may-do-what. If the servers require a login, also log"
                + " in. If you did, the answer was late: ask again.";
    }
}
