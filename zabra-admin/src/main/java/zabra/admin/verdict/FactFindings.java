package zabra.admin.verdict;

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
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.ServerFacts.Backup;
import zabra.admin.survey.MemberStatus;
import zabra.consensus.quorum.Membership;
import zabra.protocol.text.DurationText;
import zabra.protocol.text.Sizes;

/**
 * Compares and merges the {@link ServerFacts} of all servers. What concerns every server is fine
 * only if every server has answered.
 */
record FactFindings(Optional<Membership> members, List<MemberStatus> servers) {

    /** A continuous backup that is older has stopped. */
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
        UndoReach.of(servers)
                .filter(_ -> facts().count() > servers.size() / 2)
                .map(reach ->
                        FindingKind.UNDO_REACH.fine(
                                "An undo reaches back %s, with %s."
                                        .formatted(
                                                DurationText.words(reach.millis()),
                                                reach.source())))
                .ifPresent(found::add);
        found.addAll(own());
        return found;
    }

    /** Names the time of the last write, as far as it is known. */
    String lastWrite() {
        return writeAgeMillis()
                .map(age -> "The last write was committed " + DurationText.words(age) + " ago.")
                .orElseGet(() ->
                        facts().map(each -> each.state().uptimeMillis())
                                .max(Long::compare)
                                .filter(uptime -> uptime > 0)
                                .map(uptime ->
                                        "No write was seen since the start, "
                                                + DurationText.words(uptime)
                                                + " ago.")
                                .orElse("The time of the last write is unknown."));
    }

    private Optional<Finding> backup() {
        String remedy =
                servers.size() == 1
                        ? "Run zabra backup zoo.cfg --to STORE beside the server: docs/backup.md"
                        : FindingKind.BACKUP_NONE.advice();
        Optional<Backup> newest = newestBackup();
        if (newest.isEmpty()) {
            // A server that has not told its facts may know of a backup.
            return Optional.of(
                            FindingKind.BACKUP_NONE.found("No server knows of a backup.", remedy))
                    .filter(_ -> isComplete());
        }
        Backup backup = newest.get();
        String text = "The newest backup is " + DurationText.words(backup.ageMillis()) + " old.";
        if (backup.ageMillis()
                <= (backup.continuous() ? CONTINUOUS_MILLIS_MAX : Backup.SINGLE_MILLIS_MAX)) {
            return Optional.of(FindingKind.BACKUP_GOOD.fine(text));
        }
        return Optional.of(
                FindingKind.BACKUP_OLD.found(
                        text, backup.continuous() ? FindingKind.BACKUP_OLD.advice() : remedy));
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
                                    "A restore would refuse the store of the backup, or ask which"
                                            + " history you want.")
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
                            "The store of the backup is ready for a restore."));
        }
        return Optional.of(
                        FindingKind.BACKUP_STORE_UNKNOWN.found(
                                "It is unknown whether the store of the backup is ready for a"
                                        + " restore."))
                .filter(_ -> facts().filter(ServerFacts::predicts).count() == servers.size());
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
                    .ifPresent(one -> found.add(Findings.about(List.of(server), one)));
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
                        "The memory budgets range from %s to %s, so a leader can accept more data than another server holds."
                                .formatted(
                                        Sizes.text(budgets.getMin()),
                                        Sizes.text(budgets.getMax()))));
    }

    /** Servers that have found the same share a line. */
    private List<Finding> own() {
        Map<Finding, List<MemberStatus>> finders = new LinkedHashMap<>();
        // Merges contradictions with the same advice, because each server words its own text.
        Map<String, Finding> contradictions = new LinkedHashMap<>();
        for (MemberStatus server : servers) {
            own(server).stream()
                    .map(one ->
                            one.is(FindingKind.ENSEMBLE_CONTRADICTION)
                                    ? contradictions.computeIfAbsent(one.remedy(), _ -> one)
                                    : one)
                    .distinct()
                    .forEach(one ->
                            finders.computeIfAbsent(one, _ -> new ArrayList<>()).add(server));
        }
        List<Finding> merged = new ArrayList<>();
        finders.forEach((finding, some) -> {
            if (some.size() == servers.size()) {
                merged.add(Findings.about(some, finding).about(""));
            } else if (finding.severity() != Severity.OK
                    || finding.is(FindingKind.ACCESS_RULES)
                    || finding.is(FindingKind.SERVER_READ_CROWD)) {
                merged.add(Findings.about(some, finding));
            }
        });
        return merged;
    }

    /** One finding stands for all that a server has not told, or cannot know now. */
    static List<Finding> own(MemberStatus server) {
        Optional<ServerFacts> facts = server.facts();
        List<Finding> found = new ArrayList<>();
        facts.ifPresent(told -> told.findings().forEach(one -> found.add(one.finding())));
        boolean complete = facts.filter(ServerFacts::complete).isPresent();
        if (!complete) {
            // Another finding says that the limits and the disks could not be seen.
            found.removeIf(one -> one.is(FindingKind.CAPACITY));
        }
        if (!complete || server.mode() == MemberStatus.Mode.SEARCHING) {
            found.removeIf(one -> one.is(FindingKind.RESTART_UNKNOWN));
        }
        if (!complete
                && server.hasAnswered()
                && facts.filter(told -> told.hasFound(FindingKind.SERVER_DISK_FAILS)).isEmpty()) {
            found.add(unseen(server));
        }
        return found;
    }

    private static Finding unseen(MemberStatus server) {
        if (server.isLate()) {
            return FindingKind.SERVER_LATE.found("It has not sent its findings in time.");
        }
        String text =
                "Limits, disks, certificates, ACLs, backups and the next failover could not be"
                        + " seen.";
        FindingKind kind = FindingKind.SERVER_DETAILS_UNKNOWN;
        return switch (server.evidence()) {
            case HIDDEN ->
                    server.obstacle() == MemberStatus.Obstacle.LOGIN_REFUSED
                            ? kind.found(
                                    "It has refused the login of this command. " + text,
                                    "Check the user and the password, or the Kerberos ticket. The"
                                            + " server's log says why it has refused.")
                            : kind.found(text);
            case CANNOT_TELL ->
                    kind.found(
                            text + " So only its role counts for a stop.",
                            "ZooKeeper does not tell them. Run zabra check zoo.cfg on its"
                                    + " machine.");
            case TOLD, LATE ->
                    kind.found(
                            text,
                            server.facts().isPresent()
                                    ? "The server could not read its dataDir or its tree in time."
                                            + " Look at its disk."
                                    : "Ask again on the machine of a server.");
        };
    }
}
