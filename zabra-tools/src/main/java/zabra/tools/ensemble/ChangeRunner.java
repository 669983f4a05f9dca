package zabra.tools.ensemble;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.admin.verdict.Judge;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.ErrorCode;
import zabra.protocol.quorum.PeerAddress;

/**
 * Makes one change: waits until a new server has caught up, sends the change, and waits until the
 * ensemble serves with its new members. One thread; {@link #state} may be asked by any.
 */
public final class ChangeRunner {
    /** After the change is made, servers get at least so long to take their new roles. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(60);

    /** The leader may count a server a little later than that server serves. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);

    /** The leader gets this many pauses to connect to a new voter. */
    private static final int PROBE_PAUSES = 40;

    private final EnsembleAdmin servers;
    private final Consumer<String> steps;
    private final Consumer<String> progress;
    private final Duration pause;
    private final long deadline;

    /** The state if the last step is not taken. */
    private String unchanged = "Nothing was changed";

    private volatile String state = unchanged + ".";

    /**
     * @param steps gets a line for each step
     * @param progress gets the text of the progress line; an empty text removes the line
     * @param timeout for a new server to catch up
     * @param pause the time between two polls
     */
    public ChangeRunner(
            EnsembleAdmin servers,
            Consumer<String> steps,
            Consumer<String> progress,
            Duration timeout,
            Duration pause) {
        this.servers = servers;
        this.steps = steps;
        this.progress = progress;
        this.pause = pause;
        deadline = System.nanoTime() + timeout.toNanos();
    }

    /** How far the change has got, for a user who interrupts it. */
    public String state() {
        return state;
    }

    /**
     * Checks the permission and the quorum.
     *
     * @return why the change is not possible; empty if it is
     */
    Optional<String> obstacle(MembershipChange change, EnsembleStatus status)
            throws IOException, InterruptedException {
        try {
            if (change.present().version() == 0) {
                // Servers that allow changes agree on a first version before they serve.
                throw new RefusedException(ErrorCode.RECONFIGDISABLED, "no version");
            }
            servers.checkAllowed();
        } catch (RefusedException e) {
            return Optional.of(EnsembleMessages.refusal(e, change));
        }
        return status.canDecide(change.next(), change.newcomer())
                ? wrongCertificate(change.newcomer().flatMap(one -> status.server(one.sid())))
                : Optional.of(EnsembleMessages.noQuorum(status, change));
    }

    private static Optional<String> wrongCertificate(Optional<MemberStatus> newcomer) {
        return newcomer.filter(server -> server.obstacle() == Obstacle.WRONG_CERTIFICATE)
                .map(server ->
                        "Server "
                                + server.sid()
                                + " runs, but its certificate is not accepted: "
                                + server.connectError()
                                + ". Give it a certificate for its host from the ensemble's"
                                + " authority");
    }

    /**
     * Makes the change.
     *
     * @param observerFirst whether a new server becomes an observer before it has connected
     * @return the ensemble afterwards
     * @throws IOException says what went wrong, and whether anything was changed
     */
    public EnsembleStatus run(MembershipChange asked, EnsembleStatus before, boolean observerFirst)
            throws IOException, InterruptedException {
        MembershipChange change = asked;
        Optional<String> obstacle = obstacle(change, before);
        if (obstacle.isPresent()) {
            throw new IOException(obstacle.get());
        }
        steps.accept(change.text() + ".");
        warnings(change, before).forEach(steps);
        if (change.newcomer().isPresent()) {
            Member newcomer = change.newcomer().get();
            Map<Long, Integer> ports = missingClientPorts(change, before);
            Optional<Member> left = change.leftPlaceholder();
            if (left.isPresent()) {
                change = replacing(left.get(), change).withClientPorts(ports);
            } else if (!observerFirst) {
                change = change.withClientPorts(ports);
            } else if (change.next().quorums().containsQuorum(before.servingVoters())) {
                change = addObserver(change, ports);
            } else {
                change = addPlaceholder(change).withClientPorts(ports);
            }
            awaitNewcomer(asked, newcomer, before);
        }
        if (change.joining().filter(Member::isParticipant).isPresent()) {
            awaitReachable(change);
        }
        state =
                "The change was sent. The servers decide on it without this command: see zabra"
                        + " ensemble.";
        commit(change);
        state = "The change is made. Servers may still be taking their new roles.";
        steps.accept("The change is made. Waiting until all have their new roles.");
        EnsembleStatus after = settle(change);
        if (change.leaving() >= 0) {
            steps.accept(
                    "Server "
                            + change.leaving()
                            + " does not belong to the ensemble any more. If it still runs, stop"
                            + " it.");
        }
        return after;
    }

    private static List<String> warnings(MembershipChange change, EnsembleStatus status) {
        List<String> lines =
                new ArrayList<>(EnsembleMessages.warnings(change.present(), change.next()));
        Judge.of(status).dangerOf(change.next()).ifPresent(risk -> lines.add(risk.sentences()));
        return lines;
    }

    /** Whether a change is possible, and the explanation for the user. */
    public record DryRun(boolean possible, List<String> lines) {}

    /** Explains what {@link #run} would do, and changes nothing. */
    public DryRun dryRun(MembershipChange change, EnsembleStatus status)
            throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        lines.add(change.text() + ".");
        lines.addAll(warnings(change, status));
        Optional<String> obstacle = obstacle(change, status);
        Optional<Member> newcomer = change.newcomer();
        if (obstacle.isPresent()) {
            lines.add("It is not possible now. " + obstacle.get() + ".");
        } else if (newcomer.isPresent() && !status.hasCaughtUp(newcomer.get().sid())) {
            String state =
                    status.server(newcomer.get().sid())
                            .map(status::state)
                            .orElse("does not answer");
            lines.add(
                    "It is possible as soon as server "
                            + newcomer.get().sid()
                            + " follows. At present it "
                            + state
                            + ".");
            lines.addAll(EnsembleMessages.start(change, newcomer.get(), status));
        } else {
            lines.add("It is possible now.");
        }
        lines.add("Nothing was changed.");
        return new DryRun(obstacle.isEmpty(), lines);
    }

    /**
     * Curator replaces its list of servers by the members that have a client address. So if the new
     * server has one, the others need one, too.
     */
    private Map<Long, Integer> missingClientPorts(MembershipChange change, EnsembleStatus status)
            throws IOException {
        Member newcomer = change.newcomer().orElseThrow();
        Map<Long, Integer> ports = new TreeMap<>();
        for (Member member : change.present().members().values()) {
            if (newcomer.client().isEmpty()
                    || member.hasClientAddress()
                    || MembershipChange.isPlaceholder(member)) {
                continue;
            }
            if (servers.usesTls() && newcomer.secureClient().isPresent()) {
                throw new IOException(
                        "The line of server "
                                + member.sid()
                                + " has no client port, so Curator would use only the new server."
                                + " Connect to a port without TLS, so that this command can add the"
                                + " missing ones");
            }
            Optional<MemberStatus> serving =
                    status.server(member.sid()).filter(one -> one.serves() && one.isReachable());
            if (serving.isPresent()) {
                ports.put(member.sid(), PeerAddress.parse(serving.get().address()).port());
            } else if (member.sid() != change.leaving()) {
                steps.accept(
                        "Server "
                                + member.sid()
                                + " does not answer, so its line gets no client port. Curator will"
                                + " not use it until you add one with reconfig.");
            }
        }
        if (!ports.isEmpty()) {
            steps.accept(
                    (ports.size() == 1 ? "The line of server " : "The lines of the servers ")
                            + EnsembleMessages.list(List.copyOf(ports.keySet()))
                            + (ports.size() == 1 ? " gets" : " get")
                            + " a client port, too, because Curator uses only lines that have"
                            + " one.");
        }
        return ports;
    }

    /** Returns the rest of the change. */
    private MembershipChange addObserver(MembershipChange change, Map<Long, Integer> ports)
            throws IOException, InterruptedException {
        MembershipChange first = change.observerFirst().withClientPorts(ports);
        long sid = change.newcomer().orElseThrow().sid();
        state = "Server " + sid + " may be an observer now: see zabra ensemble.";
        commit(first);
        unchanged = "Server " + sid + " is an observer now. Promote or remove it";
        state = unchanged + ".";
        steps.accept("Server " + sid + " is an observer now.");
        return change.after(
                await(Optional.empty(), seen -> first.isIn(seen.membership()), state).membership());
    }

    /**
     * The change needs the new server's vote, and the leader counts no observer. So another
     * observer makes its host known. Returns the rest of the change.
     */
    private MembershipChange addPlaceholder(MembershipChange change)
            throws IOException, InterruptedException {
        Member placeholder = change.placeholder();
        state = "Observer " + placeholder.sid() + " may be a member now: see zabra ensemble.";
        commit(MembershipChange.add(placeholder, change.present()).orElseThrow());
        EnsembleStatus observed =
                await(Optional.empty(), seen -> seen.isMember(placeholder.sid()), state);
        return replacing(placeholder, change.after(observed.membership()));
    }

    private MembershipChange replacing(Member placeholder, MembershipChange change) {
        String name = "Observer " + placeholder.sid();
        unchanged = name + " was added. Run this command again, or remove that observer";
        state = unchanged + ".";
        steps.accept(name + " stands for the new server's host, until that server is a member.");
        return change.without(placeholder);
    }

    private void awaitReachable(MembershipChange change) throws IOException, InterruptedException {
        long end = System.nanoTime() + pause.toNanos() * PROBE_PAUSES;
        long sid = change.joining().orElseThrow().sid();
        while (!servers.isReachable(change)) {
            progress.accept("The leader is connecting to server " + sid);
            if (isOver(end)) {
                progress.accept("");
                throw new IOException(
                        "The leader cannot connect to server "
                                + sid
                                + ", so that server must not vote. The leader's log says why: check"
                                + " the host name, the firewall, and the names in the certificate. "
                                + unchanged);
            }
            TimeUnit.NANOSECONDS.sleep(pause.toNanos());
        }
        progress.accept("");
    }

    private void awaitNewcomer(MembershipChange change, Member newcomer, EnsembleStatus before)
            throws IOException, InterruptedException {
        String name = "Server " + newcomer.sid();
        boolean told = false;
        long nextAnnouncement = System.nanoTime();
        while (true) {
            if (isOver(nextAnnouncement)) {
                nextAnnouncement = System.nanoTime() + RETRY_TIMEOUT.toNanos();
                announce(change);
            }
            Optional<EnsembleStatus> status = readStatus(Optional.of(newcomer));
            Optional<MemberStatus> server = status.flatMap(seen -> seen.server(newcomer.sid()));
            if (status.isPresent() && status.get().hasCaughtUp(newcomer.sid())) {
                progress.accept("");
                steps.accept(name + " follows the leader and has all data.");
                return;
            }
            Optional<String> refused = wrongCertificate(server);
            if (refused.isPresent()) {
                progress.accept("");
                throw new IOException(refused.get() + ". " + unchanged);
            }
            String now =
                    server.map(one -> status.orElseThrow().state(one))
                            .orElse("waits, as all do: there is no leader");
            if (!told && server.filter(MemberStatus::serves).isEmpty()) {
                told = true;
                steps.accept(name + " " + now + ".");
                if (server.filter(one -> one.mode() == MemberStatus.Mode.SEARCHING).isPresent()) {
                    steps.accept(
                            "If that does not change, its log says why: check its certificate, its"
                                    + " login and its server lines.");
                }
                EnsembleMessages.start(change, newcomer, before).forEach(steps);
                steps.accept("Waiting for it.");
            }
            progress.accept(name + " " + now);
            if (isOver(deadline)) {
                progress.accept("");
                throw new IOException(name + " has not caught up: it " + now + ". " + unchanged);
            }
            TimeUnit.NANOSECONDS.sleep(pause.toNanos());
        }
    }

    /**
     * With {@code member.admit=listed}, the leader admits only a server that it was asked about.
     */
    private void announce(MembershipChange change) throws InterruptedException {
        try { // The leader would try to connect to a voter, which may not run yet.
            var _ = servers.isReachable(change.observerFirst());
        } catch (IOException e) {
            // The next leader is asked soon.
        }
    }

    /** Empty while the ensemble has no leader. */
    private Optional<EnsembleStatus> readStatus(Optional<Member> newcomer)
            throws InterruptedException {
        try {
            return Optional.of(servers.readStatus(newcomer));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean isOver(long time) {
        return System.nanoTime() - time >= 0;
    }

    private void commit(MembershipChange change) throws IOException, InterruptedException {
        long retryDeadline = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        while (true) {
            try {
                servers.change(change);
                return;
            } catch (RefusedException e) {
                boolean again =
                        switch (e.code()) {
                            case CONNECTIONLOSS, REQUESTTIMEOUT, SESSIONEXPIRED -> true;
                            case NEWCONFIGNOQUORUM, RECONFIGINPROGRESS -> !isOver(retryDeadline);
                            default -> false;
                        };
                if (!again) {
                    state = unchanged + ".";
                    throw new IOException(EnsembleMessages.refusal(e, change), e);
                }
                if (e.code() != ErrorCode.NEWCONFIGNOQUORUM && isMade(change)) {
                    return;
                }
            }
            TimeUnit.NANOSECONDS.sleep(pause.toNanos());
        }
    }

    /**
     * Finds out whether the change was committed after a lost connection. A retry is safe, because
     * the request names a version.
     */
    private boolean isMade(MembershipChange change) throws IOException, InterruptedException {
        EnsembleStatus status =
                await(
                        Optional.empty(),
                        _ -> true,
                        "The connection was lost, and no server answers. " + state);
        Membership now = status.membership();
        return now.version() != change.present().version() && change.isIn(now);
    }

    private EnsembleStatus settle(MembershipChange change)
            throws IOException, InterruptedException {
        EnsembleStatus status =
                await(
                        change.newcomer(),
                        seen -> isSettled(change, seen),
                        "The change is made, but not all servers have their new roles yet. See"
                                + " zabra ensemble");
        progress.accept("");
        return status;
    }

    private static boolean isSettled(MembershipChange change, EnsembleStatus status) {
        boolean led =
                status.hasQuorum()
                        && status.leader()
                                .filter(leader -> status.membership().isVoter(leader.sid()))
                                .isPresent();
        boolean known =
                status.server(change.leaving())
                        .filter(server -> server.mode() == MemberStatus.Mode.ELSEWHERE)
                        .isEmpty();
        return led
                && known
                && change.isIn(status.membership())
                && change.joining().map(member -> hasRole(member, status)).orElse(true);
    }

    private static boolean hasRole(Member member, EnsembleStatus status) {
        return status.server(member.sid())
                .filter(MemberStatus::serves)
                .filter(server -> server.acknowledges() == member.isParticipant())
                .isPresent();
    }

    private EnsembleStatus await(
            Optional<Member> newcomer, Predicate<EnsembleStatus> wanted, String otherwise)
            throws IOException, InterruptedException {
        long end = Math.max(deadline, System.nanoTime() + SETTLE_TIMEOUT.toNanos());
        while (true) {
            Optional<EnsembleStatus> status = readStatus(newcomer);
            if (status.filter(wanted).isPresent()) {
                return status.get();
            }
            progress.accept(
                    status.map(seen -> "Roles: " + roles(seen)).orElse("There is no leader yet"));
            if (isOver(end)) {
                progress.accept("");
                throw new IOException(otherwise);
            }
            TimeUnit.NANOSECONDS.sleep(pause.toNanos());
        }
    }

    private static String roles(EnsembleStatus status) {
        List<String> roles =
                status.servers().stream()
                        .map(server -> server.sid() + " " + server.mode().text())
                        .toList();
        return String.join(", ", roles);
    }
}
