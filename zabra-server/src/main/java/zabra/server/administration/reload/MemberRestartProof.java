package zabra.server.administration.reload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import zabra.admin.reports.Reload;
import zabra.admin.survey.Answer;
import zabra.admin.survey.Survey;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsContext;
import zabra.network.tls.TlsException;
import zabra.peer.network.ProbeResult;
import zabra.server.config.EnsembleConfig;
import zabra.server.selfcheck.forecast.ChangeProofs;
import zabra.server.selfcheck.forecast.ChangeProofs.Doubt;
import zabra.server.serving.start.StartInputs;
import zabra.storage.FailureText;

/**
 * Finds out whether the other members would take this server back after a restart. It calls them
 * with the next certificates and logins, as a reload does.
 *
 * <p>It ignores a member whose call fails with the same error for the present settings. That member
 * is down or runs ZooKeeper, and the judge reports both cases.
 */
public record MemberRestartProof(MemberProofs proofs, Certificates certificates)
        implements ChangeProofs.Prover {

    @Override
    public List<Doubt> doubts(StartInputs running, StartInputs next) {
        Set<Long> others = proofs.others();
        if (others.isEmpty()) {
            return List.of();
        }
        List<Doubt> found = new ArrayList<>();
        if (!tls(running).equals(tls(next)) || !hasSameLogins(running, next)) {
            found.addAll(call(others, running, next));
        }
        if (found.isEmpty()) {
            Survey.askAll(others, sid -> unmetNeed(sid, running, next))
                    .forEach(text -> text.map(MemberRestartProof::doubt).ifPresent(found::add));
        }
        return found;
    }

    private static Optional<QuorumTlsOptions> tls(StartInputs inputs) {
        return inputs.config().ensemble().flatMap(own -> own.ports().tls());
    }

    private static boolean hasSameLogins(StartInputs running, StartInputs next) {
        return running.logins()
                .servers()
                .map(own -> next.logins().servers().filter(own::isSameAs).isPresent())
                .orElse(next.logins().servers().isEmpty());
    }

    private List<Doubt> call(Set<Long> others, StartInputs running, StartInputs next) {
        if (tls(next).isEmpty()) {
            return call(others, running, sid -> proofs.probe(sid, next));
        }
        TlsContext files;
        try {
            files = TlsContext.read(tls(next).get().options());
        } catch (TlsException e) {
            return List.of(new Doubt(FailureText.of(e), true));
        }
        // Checks the certificate for incoming connections here, because a call does not show it.
        EnsembleConfig own = next.config().ensemble().orElseThrow();
        List<String> faults = new ArrayList<>(files.faults(own.ownHosts()));
        tls(running)
                .map(now -> certificates.of(now.options()).get().faults(own.ownHosts()))
                .ifPresent(faults::removeAll);
        return faults.isEmpty()
                ? call(others, running, sid -> proofs.probe(sid, files, next))
                : List.of(new Doubt(faults.getFirst(), true));
    }

    private List<Doubt> call(
            Set<Long> others, StartInputs running, LongFunction<ProbeResult> probe) {
        return Survey.askAll(others, sid -> call(sid, running, probe)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Doubt> call(long sid, StartInputs running, LongFunction<ProbeResult> probe) {
        ProbeResult next = probe.apply(sid);
        if (next.isAdmitted()) {
            return Optional.empty();
        }
        ProbeResult today = next.isSilent() ? next : proofs.probe(sid, running);
        if (today.isAdmitted()) {
            // The member may have started between the two calls.
            next = probe.apply(sid);
        }
        // A silent member may still refuse the next settings.
        return next.isAdmitted() || (next.equals(today) && !next.isSilent())
                ? Optional.empty()
                : Optional.of(
                        new Doubt(
                                "it cannot connect to server " + sid + ": " + next.problem(),
                                today.isAdmitted() && !next.isSilent()));
    }

    /** What this server will newly need from the member, and the member has not shown. */
    private Optional<String> unmetNeed(long sid, StartInputs running, StartInputs next) {
        Optional<String> address =
                MemberProofs.admitsFewer(running, next)
                        ? proofs.unprovedAddress(sid)
                        : Optional.empty();
        MemberNeeds needs = proofs.needs(running, next);
        if (address.isPresent() || !needs.any()) {
            return address;
        }
        Answer<Reload.Proof> answer = proofs.ask(sid);
        return needs.obstacle(answer)
                .filter(_ -> answer.report().isPresent() || !turnsAway(sid, running));
    }

    private boolean turnsAway(long sid, StartInputs running) {
        return proofs.probe(sid, running).kind() == ProbeResult.Kind.FAILED;
    }

    /** Drops the capital and the full stop, because the text continues a sentence. */
    private static Doubt doubt(String obstacle) {
        return Doubt.of(obstacle.replaceFirst("^Server", "server").replaceFirst("\\.$", ""));
    }
}
