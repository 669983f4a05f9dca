package zabra.server.administration.reload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Reload;
import zabra.admin.survey.Answer;
import zabra.admin.survey.ReportSource;
import zabra.admin.survey.Survey;
import zabra.network.sasl.QuorumLogins;
import zabra.network.tls.TlsContext;
import zabra.peer.Peer;
import zabra.peer.network.ProbeResult;
import zabra.server.serving.ensemble.EnsembleMember;
import zabra.server.serving.ensemble.JoinSettings;
import zabra.server.serving.start.PresentSettings;
import zabra.server.serving.start.StartInputs;
import zabra.server.telemetry.status.LearnerStatus;
import zabra.server.telemetry.status.QuorumStatus;

/**
 * Lets the other members prove, on new connections, that they can work with a change of this
 * server. An open connection proves nothing, because it was made with earlier settings.
 * Thread-safe.
 */
public final class MemberProofs {
    private static final int PROBE_SECONDS = 4;
    private static final int REJOIN_SECONDS = 5;

    private final PresentSettings present;
    private final EnsembleMember member;
    private final Peer peer;
    private final QuorumStatus status;
    private final ReportSource members;
    private final Optional<CertificateTrial> trial;

    /**
     * Whether this server is about to connect in another way. No other server may rely on the
     * present way.
     */
    private volatile boolean changing;

    /**
     * @param trial empty without TLS between servers
     */
    public MemberProofs(
            PresentSettings present,
            EnsembleMember member,
            Peer peer,
            QuorumStatus status,
            ReportSource members,
            Optional<CertificateTrial> trial) {
        this.trial = trial;
        this.members = members;
        this.present = present;
        this.member = member;
        this.peer = peer;
        this.status = status;
    }

    /** Answers the member that wants to change. */
    Reload.Proof proveTo(long sid) {
        StartInputs now = present.inputs();
        String problem = probe(sid, now).problem();
        if (changing || connectsDifferently(now, present.inputs())) {
            problem = "it is in a reload itself";
        }
        return new Reload.Proof(
                LinkModes.of(now.config()).usesTls(),
                now.logins().servers().filter(QuorumLogins::proves).map(QuorumLogins::user),
                problem,
                receivedBytesMax(),
                learners(),
                trial.flatMap(CertificateTrial::waitingAuthorities));
    }

    private long receivedBytesMax() {
        return peer.budget().limits().linkBytesMax();
    }

    private List<Long> learners() {
        return status.learners().stream().map(LearnerStatus::sid).toList();
    }

    /** Empty without TLS between servers. */
    public Optional<CertificateTrial> certificateTrial() {
        return trial;
    }

    Set<Long> others() {
        Set<Long> others = new TreeSet<>(status.membership().members().keySet());
        others.remove(status.self().sid());
        return others;
    }

    MemberNeeds needs(StartInputs before, StartInputs after) {
        return MemberNeeds.of(before, after, receivedBytesMax());
    }

    /** Makes the member open a new connection to this server. */
    Answer<Reload.Proof> ask(long sid) {
        return members.ask(sid, Operations.PROVE_LINK.with(status.self().sid()));
    }

    /** Probes the member with other certificates than the server has loaded. */
    ProbeResult probe(long sid, TlsContext files, StartInputs settings) {
        return await(
                member.probe(
                        sid,
                        files,
                        settings.config().ensemble().orElseThrow().ports().tls().orElseThrow(),
                        settings.logins().servers()));
    }

    /** Opens a new connection to both ports of the member. */
    ProbeResult probe(long sid, StartInputs settings) {
        return await(
                member.probe(
                        sid,
                        settings.config().ensemble().orElseThrow().ports().tls(),
                        settings.logins().servers()));
    }

    static ProbeResult await(CompletableFuture<ProbeResult> probe) {
        return probe.completeOnTimeout(ProbeResult.NO_ANSWER, PROBE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static boolean connectsDifferently(StartInputs before, StartInputs after) {
        return LinkModes.of(before.config()).usesTls() != LinkModes.of(after.config()).usesTls()
                || after.logins()
                        .servers()
                        .filter(own -> !own.connectsAs(before.logins().servers().orElseThrow()))
                        .isPresent();
    }

    /** What the members have not proved. Call {@link #end} when the change is made or given up. */
    List<String> obstacles(StartInputs before, StartInputs after) {
        long own = status.self().sid();
        Set<Long> others = others();
        List<String> found = new ArrayList<>();
        changing = connectsDifferently(before, after);
        if (changing) {
            Survey.askEach(others, sid -> probe(sid, after))
                    .forEach((sid, result) -> {
                        if (!result.isAdmitted()) {
                            found.add(
                                    "With the new settings, this server cannot connect to server "
                                            + sid
                                            + ": "
                                            + result.problem()
                                            + ". If the new settings are right, check that the"
                                            + " other server is up, runs Zabra, and"
                                            + " has taken the step before.");
                        }
                    });
        }
        if (admitsFewer(before, after)) {
            Survey.askAll(others, this::unprovedAddress)
                    .forEach(problem -> problem.ifPresent(found::add));
        }
        MemberNeeds needs = needs(before, after);
        if (found.isEmpty() && needs.any()) {
            Set<Long> outsiders = new TreeSet<>(learners());
            for (Answer<Reload.Proof> answer : Survey.askAll(others, this::ask)) {
                needs.obstacle(answer).ifPresent(found::add);
                answer.report().ifPresent(proof -> outsiders.addAll(proof.learners()));
            }
            outsiders.removeIf(sid -> sid == own || others.contains(sid));
            // Stricter ports are meant to shut such a server out.
            if (needs.receivedBytes() > 0) {
                outsiders.forEach(sid ->
                        found.add(
                                "Server "
                                        + sid
                                        + " follows the leader, but is no member, so it cannot be"
                                        + " asked. Add or stop that server."));
            }
        }
        return found;
    }

    static boolean admitsFewer(StartInputs before, StartInputs after) {
        return LinkModes.of(after.config()).listedOnly()
                && !LinkModes.of(before.config()).listedOnly();
    }

    /** The question makes the member connect, also a member that is too old to answer. */
    Optional<String> unprovedAddress(long sid) {
        var _ = ask(sid);
        return member.hasSeenAddressOf(sid).completeOnTimeout(false, 1, TimeUnit.SECONDS).join()
                ? Optional.empty()
                : Optional.of(
                        "Server "
                                + sid
                                + " has not connected from the address of its line, so"
                                + " member.admit=listed might refuse it. Start that server. Behind"
                                + " NAT or a proxy, use TLS or logins instead.");
    }

    /** The connections that the change ends, beside those of refused clients. */
    List<String> disconnections(StartInputs before, StartInputs after) {
        List<String> lines = new ArrayList<>();
        if (JoinSettings.rule(after.config()).isStricterThan(JoinSettings.rule(before.config()))
                || MemberNeeds.of(before, after, 0).any()) {
            learners().stream()
                    .filter(sid -> !status.membership().members().containsKey(sid))
                    .forEach(sid ->
                            lines.add(
                                    "Server "
                                            + sid
                                            + " follows without being a member, and may be"
                                            + " refused."));
        }
        if (LinkModes.of(after.config()).connectsOtherwiseThan(LinkModes.of(before.config()))
                && after.config().ensemble().orElseThrow().ports().failoverTimeoutMillis() == 0
                && !status.leads()) {
            lines.add(
                    "The clients of this server will be disconnected once, because"
                            + " failover.timeoutMs is 0.");
        }
        return lines;
    }

    void end() {
        changing = false;
    }

    /**
     * Applies a change. If the change replaces the link to the leader, it waits until this server
     * has rejoined.
     *
     * @return empty, or what has not happened in time
     */
    Optional<String> applyAndRejoin(StartInputs after, Runnable change)
            throws InterruptedException {
        boolean renews =
                LinkModes.of(after.config()).connectsOtherwiseThan(LinkModes.of(present.get()));
        CompletableFuture<Void> joined = member.nextJoin();
        boolean follows = peer.view().serving() && !status.leads();
        change.run();
        try {
            if (renews && follows) {
                joined.get(REJOIN_SECONDS, TimeUnit.SECONDS);
            }
            return Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of(
                    "The server has applied the change, but has not rejoined its leader yet. See"
                            + " zabra status.");
        }
    }
}
