package zabra.tools.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.findings.StopRule;
import zabra.admin.survey.Evidence;
import zabra.admin.survey.MemberStatus;
import zabra.admin.verdict.Findings;
import zabra.admin.verdict.Judge;
import zabra.admin.verdict.StopVerdict;
import zabra.admin.verdict.Tolerance;
import zabra.consensus.quorum.Membership;
import zabra.tools.connect.FoundMembers;
import zabra.tools.connect.ServerProbe;

/**
 * Looks closer at running servers than the status does, and asks the {@link Judge} whether they may
 * stop.
 */
final class EnsembleCheck {

    private static final long CLOCK_MILLIS = 5_000;

    private final Optional<Membership> configured;
    private final boolean allMustServe;
    private final boolean running;
    private List<ServerProbe> servers = List.of();

    /** The verdict of the last check about each server. */
    private StopVerdict each = new StopVerdict(List.of());

    /** The number of members; 0 if the last check could not tell. */
    private int size;

    private CheckReport report = new CheckReport();

    /** See {@link #replaceCheckAdvice}. */
    private Optional<String> checkAdvice = Optional.empty();

    /**
     * @param configured the members in {@code zoo.cfg}; empty without one, or for a standalone
     *     server
     * @param allMustServe whether a server that is down is a blocker
     * @param running whether a process uses the data directory of the checked file
     */
    EnsembleCheck(Optional<Membership> configured, boolean allMustServe, boolean running) {
        this.running = running;
        this.configured = configured;
        this.allMustServe = allMustServe;
    }

    /**
     * Keeps the check from advising itself. The server's own finding may say "Run zabra check".
     *
     * @param advice replaces that advice. If it is empty, the report leaves out the finding
     */
    void replaceCheckAdvice(Optional<String> advice) {
        checkAdvice = advice;
    }

    private Optional<Finding> withoutCheckAdvice(Finding found, Judge judge) {
        boolean advisesThisCheck =
                Set.of(Findings.CHECK_THERE, Findings.CHECK_AGAIN).contains(found.remedy())
                        && ownServers(judge).anyMatch(own -> found.servers().contains(own.sid()));
        return advisesThisCheck
                ? checkAdvice.map(advice -> found.saying(found.text(), advice))
                : Optional.of(found);
    }

    /** Adds the findings about these servers to the report. */
    void check(FoundMembers members, CheckReport found) {
        report = found.about("the ensemble");
        servers = members.probes();
        size = 0;

        Judge judge = Judge.of(members.members(), members.servers());
        Optional<Finding> outage =
                judge.findings().stream().filter(one -> Findings.isOutage(one.id())).findFirst();
        outage.ifPresent(_ -> found.beginWithOutage(judge.action()));
        servers.forEach(probe -> describe(probe, judge));
        if (servingServers().isEmpty()) {
            reportNoneServing(outage);
            configured.ifPresent(this::weakPoints);
        } else {
            inspect(servingServers(), judge);
        }
        Map<Long, String> headings = new HashMap<>();
        servers.forEach(probe ->
                probe.id().ifPresent(sid -> headings.putIfAbsent(sid, probe.target().toString())));
        OptionalLong own =
                servers.stream()
                        .map(ServerProbe::target)
                        .filter(target -> target.isOwn() && !allMustServe)
                        .flatMapToLong(target -> target.sid().stream())
                        .findFirst();
        each =
                new StopCheck(judge, headings, one -> withoutCheckAdvice(one, judge), report)
                        .check(own, notes(judge));
    }

    /**
     * The unknown findings that are only warnings in released procedures. A rolling update changes
     * the files of all servers, and then checks each server on its own machine, where only the
     * changes of that server count. A migration checks beside ZooKeeper, which cannot ask the other
     * members.
     */
    private Set<String> notes(Judge judge) {
        Set<String> ids = new TreeSet<>();
        Optional<ServerProbe> own =
                servers.stream().filter(one -> one.target().isOwn()).findFirst();
        if ((allMustServe || own.isPresent()) && !ownHasFound(judge, FindingKind.RESTART_UNKNOWN)) {
            ids.add(FindingKind.RESTART_UNKNOWN.id());
        }
        if (own.filter(one -> one.status().isZooKeeper()).isPresent()
                && judge.servers().stream()
                        .noneMatch(one -> one.serves() && one.evidence() == Evidence.LATE)) {
            ids.add(FindingKind.SERVER_DETAILS_UNKNOWN.id());
        }
        return ids;
    }

    /** Whether the server of the checked file serves, and has this finding. */
    private boolean ownHasFound(Judge judge, FindingKind kind) {
        return ownServers(judge)
                .filter(one -> one.mode() != MemberStatus.Mode.SEARCHING)
                .flatMap(one -> one.facts().stream())
                .anyMatch(facts -> facts.hasFound(kind));
    }

    /** The answer of the checked file's server. */
    private Stream<MemberStatus> ownServers(Judge judge) {
        List<String> own =
                servers.stream()
                        .filter(one -> one.target().isOwn())
                        .map(one -> one.status().address())
                        .toList();
        return judge.servers().stream().filter(one -> own.contains(one.address()));
    }

    private void inspect(List<ServerProbe> serving, Judge judge) {
        if (serving.stream().anyMatch(ServerProbe::hasLimits)) {
            AdministratorCheck.foundLimits(report);
        }
        if (serving.stream().anyMatch(ServerProbe::hasRules)) {
            AdministratorCheck.foundRules(report);
        }
        Optional<Membership> known =
                serving.stream().flatMap(one -> one.membership().stream()).findFirst();
        if (configured.isEmpty() && servers.size() == 1 && serving.getFirst().isStandalone()) {
            reportStandalone(serving.getFirst());
            // Without its zoo.cfg, the server may be a trial on a copy of the data.
            size = serving.getFirst().target().isOwn() ? 1 : 0;
            return;
        }
        identities(serving);
        configured.or(() -> known).ifPresent(all -> members(all, serving, judge));
        leader(serving).ifPresent(this::copies);
        versions(serving);
    }

    private CheckReport about(ServerProbe server) {
        return report.about(server.target());
    }

    /** Its name at the start of a sentence. */
    private static String name(MemberStatus one) {
        return one.sid() < 0 ? one.address() : "Server " + one.sid();
    }

    private static List<MemberStatus> statuses(List<ServerProbe> probes) {
        return probes.stream().map(ServerProbe::status).toList();
    }

    private List<ServerProbe> servingServers() {
        return servers.stream().filter(ServerProbe::serves).toList();
    }

    /** The ids of the servers that served at the last {@link #check}. */
    List<Long> serving() {
        return servingServers().stream().flatMap(one -> one.id().stream().boxed()).toList();
    }

    /** The versions of the ZooKeeper servers that answered the last {@link #check}. */
    List<String> zooKeeperVersions() {
        return servers.stream()
                .filter(one -> !one.product().equals("Zabra") && !one.version().isEmpty())
                .map(ServerProbe::version)
                .toList();
    }

    private void describe(ServerProbe probe, Judge judge) {
        CheckReport own = about(probe);
        if (!probe.connectError().isEmpty()) {
            MemberStatus silent = probe.status();
            MemberStatus known =
                    judge.servers().stream()
                            .filter(one -> one.address().equals(silent.address()))
                            .findFirst()
                            .orElse(silent);
            own.add(
                    Findings.absent(known)
                            .as(
                                    allMustServe
                                            ? Finding.Severity.BLOCKER
                                            : Finding.Severity.WARNING));
            return;
        }
        if (!probe.serves()) {
            return;
        }
        own.add(
                FindingKind.SERVER_GOOD.fine(
                        probe.product()
                                + (probe.mode().isEmpty() ? "" : ", " + probe.mode())
                                + probe.sid().stream()
                                        .mapToObj(sid -> ", myid " + sid)
                                        .collect(Collectors.joining())
                                + "."));
        if (!probe.loginError().isEmpty()) {
            own.add(
                    FindingKind.SERVER_LOGIN.found(
                            "The login failed, so its clock and its znodes were not checked: "
                                    + probe.loginError()
                                    + "."));
        }
        // The facts have the digest mismatches and the clock.
        if (!probe.refused().isEmpty() && !probe.hasFacts()) {
            String text =
                    "The server does not allow the words "
                            + String.join(", ", probe.refused())
                            + ". The check sees digest mismatches only with mntr, and wrong"
                            + " clocks only with cons.";
            if (probe.runsZabra()) {
                own.add(
                        FindingKind.SERVER_WORDS.found(
                                text,
                                "Add the words to 4lw.commands.whitelist, and run zabra reload."));
            } else {
                own.note(FindingKind.SERVER_WORDS.found(text));
            }
        }

        long ahead = probe.clockAheadMillis().orElse(0);
        if (Math.abs(ahead) > CLOCK_MILLIS) {
            own.add(
                    FindingKind.SERVER_CLOCK.found(
                            "Its clock is "
                                    + Math.abs(ahead) / 1000
                                    + (ahead > 0 ? " s ahead of" : " s behind")
                                    + " that of this machine."));
        }
    }

    /**
     * @param outage empty unless a server answers, and shows that nobody can write
     */
    private void reportNoneServing(Optional<Finding> outage) {
        boolean standalone =
                configured.isEmpty() && servers.stream().allMatch(one -> one.target().isOwn());
        String text = "No server says that it serves clients.";
        Optional<String> advice = outage.map(Finding::remedy);
        if (isStopped()) {
            report.add(
                    FindingKind.ENSEMBLE_DOWN
                            .found(
                                    "All servers are stopped.",
                                    "If they should run, find out why they do not.")
                            .as(Severity.WARNING));
        } else if (configured.isPresent() || running) {
            report.add(
                    FindingKind.ENSEMBLE_DOWN
                            .found(
                                    text,
                                    advice.orElse(
                                            "If you have stopped them all, use --offline. If they"
                                                    + " need another certificate, use --tls or"
                                                    + " CLIENT_JVMFLAGS."))
                            .as(Severity.UNKNOWN));
        } else if (!standalone) {
            report.add(
                    FindingKind.ENSEMBLE_DOWN.found(
                            text, advice.orElse("Find out why before you replace any.")));
        }
    }

    /** A timeout or a failed handshake does not show that a server is stopped. */
    private boolean isStopped() {
        return !running
                && configured.filter(all -> all.members().size() == servers.size()).isPresent()
                && servers.stream().allMatch(ServerProbe::isPortClosed);
    }

    /** Only distinct members count for a quorum. */
    private void identities(List<ServerProbe> serving) {
        Set<Long> seen = new TreeSet<>();
        for (ServerProbe server : serving) {
            CheckReport own = about(server);
            String mode = server.mode();
            OptionalLong said = server.sid();
            if (mode.isEmpty()) {
                own.add(FindingKind.SERVER_ROLE.found("It does not tell its role."));
            } else if (server.status().serves()
                    && said.isPresent()
                    && (server.sighting(server.target()).isOtherServer()
                            || !seen.add(server.id().getAsLong()))) {
                own.add(
                        FindingKind.SERVER_IDENTITY.found(
                                "Server "
                                        + said.getAsLong()
                                        + " answers here, so the check has not reached one of the"
                                        + " other servers."));
            }
        }
    }

    private void reportStandalone(ServerProbe server) {
        about(server)
                .add(
                        FindingKind.SERVER_ALONE.found(
                                "It stands alone: while it is replaced its clients wait. Their"
                                        + " sessions go on when it is back within their timeouts.",
                                ""));
    }

    /** Checks that the servers agree on the members, and that all were asked. */
    private void members(Membership members, List<ServerProbe> serving, Judge judge) {
        size = members.members().size();
        weakPoints(members);
        // The judge has compared the servers with each other, but does not know the checked file.
        serving.stream()
                .flatMap(one -> one.membership().stream())
                .findFirst()
                .filter(theirs -> !theirs.hasSameMembers(members))
                .filter(_ -> !ownHasFound(judge, FindingKind.ENSEMBLE_MEMBERS_DIFFER))
                .ifPresent(theirs ->
                        report.blockerUnlessAccepted(
                                FindingKind.ENSEMBLE_MEMBERS_DIFFER.found(
                                        "The server lines of the checked file are not those of the"
                                                + " running servers: they have servers "
                                                + theirs.members().keySet()
                                                + " with other addresses or roles.")));
        if (members.members().size() > servers.size()) {
            report.add(
                    FindingKind.ENSEMBLE_UNASKED.found(
                            "It has "
                                    + members.members().size()
                                    + " servers, and only "
                                    + servers.size()
                                    + " were looked at."));
        }
    }

    /** Warns if one server or one zone can stop the ensemble, even while all servers run. */
    private void weakPoints(Membership members) {
        Tolerance tolerance = Tolerance.of(members);
        tolerance.singleServer().ifPresent(report::add);
        tolerance
                .zones(MemberStatus.zones(statuses(servers)))
                .filter(found -> found.severity() == Finding.Severity.WARNING)
                .ifPresent(report::add);
    }

    private Optional<ServerProbe> leader(List<ServerProbe> serving) {
        List<ServerProbe> leaders =
                serving.stream()
                        .filter(one ->
                                one.status().leads() && !one.sighting(one.target()).isOtherServer())
                        .toList();

        if (leaders.isEmpty()) {
            report.add(
                    FindingKind.ENSEMBLE_NO_LEADER.found(
                            "No server says that it leads, so it is unknown whether the others have"
                                    + " caught up."));
        }
        return leaders.stream().findFirst().filter(_ -> leaders.size() == 1);
    }

    /** Warns if the leader of the last {@link #check} has more learners than the file lists. */
    void warnOfUnlistedLearners(CheckReport whole) {
        int others = configured.orElseThrow().members().size() - 1;
        servingServers().stream()
                .filter(one -> one.status().leads())
                .flatMapToLong(leader -> leader.number("learners").stream())
                .filter(learners -> learners > others)
                .findFirst()
                .ifPresent(learners ->
                        whole.add(
                                FindingKind.ENSEMBLE_UNLISTED.found(
                                        learners
                                                + " servers follow the leader, and the file lists"
                                                + " only "
                                                + others
                                                + " beside the leader. Clients must log in, so"
                                                + " Zabra will refuse the unlisted servers.")));
    }

    /** Only the leader knows of a server that is still copying its data. */
    private void copies(ServerProbe leader) {
        if (leader.status().zxid() < 0) {
            about(leader)
                    .add(FindingKind.SERVER_ZXID.found("It does not tell its last transaction."));
        }
        OptionalLong followers = leader.number("followers");
        if (followers.isEmpty()) {
            followers = leader.number("learners");
        }
        OptionalLong synced = leader.number("synced_followers");
        if (followers.isPresent()
                && synced.isPresent()
                && synced.getAsLong()
                                + leader.number("synced_non_voting_followers").orElse(0)
                                + leader.number("synced_observers").orElse(0)
                        < followers.getAsLong()) {
            report.add(
                    FindingKind.ENSEMBLE_SYNCING.found(
                            "A server is still getting its data from the leader."));
        }
    }

    private void versions(List<ServerProbe> serving) {
        Set<String> products = new TreeSet<>();
        serving.forEach(one -> products.add(one.product()));
        for (ServerProbe server : serving) {
            if (server.version().startsWith("3.4.")) {
                about(server)
                        .add(
                                FindingKind.SERVER_VERSION.found(
                                        "An ensemble of ZooKeeper 3.4 cannot be replaced one server"
                                                + " at a time."));
            }
        }
        zooKeeperVersions().stream()
                .distinct()
                .forEach(version -> OwnFaults.of(version).ifPresent(report::add));
        if (products.stream().filter(one -> !one.equals("Zabra")).count() > 1) {
            report.add(Findings.versionsDiffer(products));
        }
    }

    /** Adds the order of replacement, unless the whole report has a problem. */
    void plan(CheckReport whole) {
        List<MemberStatus> serving = statuses(servingServers());
        MemberStatus leader = serving.stream().filter(MemberStatus::leads).findFirst().orElse(null);
        if (!whole.passed() || !each.isYes() || leader == null || serving.size() == 1) {
            return;
        }
        String others =
                serving.stream()
                        .filter(one -> !one.leads())
                        .sorted(MigrationProgress.ORDER)
                        .map(one -> name(one).replaceFirst("^S", "s"))
                        .collect(Collectors.joining(", "));
        boolean migrated = servingServers().stream().allMatch(ServerProbe::isZabra);
        whole.add(
                FindingKind.ENSEMBLE_PLAN.fine(
                        (each.first(StopRule.OUTAGE).isPresent()
                                        ? (migrated ? "Restart" : "Replace")
                                                + " the servers in this order"
                                        : "Each server can be "
                                                + (migrated ? "restarted" : "replaced")
                                                + " while clients go on")
                                + ": first "
                                + others
                                + ", and last "
                                + name(leader).replaceFirst("^S", "s")
                                + ", which leads now."));
    }

    /** Adds how far a migration has come. Call it after all other checks. */
    void progress(CheckReport whole) {
        MigrationProgress.report(servingServers(), size, each.isYes(), whole);
    }

    /** Whether the last check has seen a whole installation, in which only Zabra answers. */
    boolean isMigrated() {
        boolean whole =
                size > 0
                        || (configured.isPresent()
                                && servers.stream().anyMatch(ServerProbe::runsZabra));
        return whole
                && servers.stream()
                        .allMatch(one -> one.runsZabra() || !one.connectError().isEmpty());
    }
}
