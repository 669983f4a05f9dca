package zabra.server.administration.reload;

import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Reload;
import zabra.admin.survey.ReportSource;
import zabra.admin.survey.Survey;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsContext;
import zabra.peer.network.ProbeResult;
import zabra.server.config.EnsembleConfig;
import zabra.server.serving.ensemble.EnsembleMember;
import zabra.server.serving.start.PresentSettings;
import zabra.server.telemetry.status.QuorumStatus;

/**
 * Tries new certificate files on new connections to the other members. The open connections would
 * hide a mistake until the next election. {@link Certificates} calls {@link #obstacle} and {@link
 * #filesTaken} under its lock, and nobody else may call them.
 */
public final class CertificateTrial implements Certificates.Trial {
    private static final String REFUSED = "the other servers would refuse the new certificate. ";

    private final PresentSettings present;
    private final EnsembleMember member;
    private final QuorumStatus status;
    private final ReportSource members;
    private final Certificates certificates;
    private Set<PublicKey> authorities;

    /** The server must have TLS between servers. */
    public CertificateTrial(
            PresentSettings present,
            EnsembleMember member,
            QuorumStatus status,
            ReportSource members,
            Certificates certificates) {
        this.present = present;
        this.member = member;
        this.status = status;
        this.members = members;
        this.certificates = certificates;
        authorities = presentAuthorities();
    }

    private EnsembleConfig ensemble() {
        return present.get().ensemble().orElseThrow();
    }

    private QuorumTlsOptions tls() {
        return ensemble().ports().tls().orElseThrow();
    }

    private Set<PublicKey> presentAuthorities() {
        return certificates.of(tls().options()).get().authorities();
    }

    public void start() {
        certificates.tryFirst(tls().options(), this);
    }

    @Override
    public Optional<String> obstacle(TlsContext now, TlsContext next) {
        Set<Long> others = new TreeSet<>(status.membership().members().keySet());
        others.remove(status.self().sid());
        return newNameFault(now, next)
                .map(REFUSED::concat)
                .or(() -> lostLinks(others, now, next))
                // A probe shows the certificate only as a caller's, but the others call, too.
                .or(() ->
                        next.trustFault()
                                .filter(_ -> !others.isEmpty() && now.trustFault().isEmpty())
                                .map(REFUSED::concat));
    }

    private Optional<String> newNameFault(TlsContext now, TlsContext next) {
        return tls().options().names().called() && now.nameFaults(ensemble().ownHosts()).isEmpty()
                ? next.nameFaults(ensemble().ownHosts()).stream().findFirst()
                : Optional.empty();
    }

    private Optional<String> lostLinks(Set<Long> others, TlsContext now, TlsContext next) {
        Map<Long, ProbeResult> problems =
                failOnlyWithNext(others, sid -> probe(sid, now), sid -> probe(sid, next));
        if (problems.isEmpty() || waitForTheSameAuthorities(problems.keySet())) {
            return Optional.empty();
        }
        Map.Entry<Long, ProbeResult> first = problems.entrySet().iterator().next();
        return Optional.of(
                "its new certificate files would cut it off from "
                        + problems.keySet().stream()
                                .map(sid -> "server " + sid)
                                .collect(Collectors.joining(" and "))
                        + ". Server "
                        + first.getKey()
                        + ": "
                        + first.getValue().problem()
                        + ". See docs/security.md#replace-the-authority");
    }

    /** The members that accept a connection with the present files, but not with the next ones. */
    static Map<Long, ProbeResult> failOnlyWithNext(
            Set<Long> others, LongFunction<ProbeResult> now, LongFunction<ProbeResult> next) {
        Set<Long> suspects = new TreeSet<>(failures(others, next).keySet());
        // A member that is down, or that refuses the present files too, is no reason to keep them.
        suspects.removeAll(failures(suspects, now).keySet());
        // Tries the next files again, because a member may have been down only in the first call.
        return failures(suspects, next);
    }

    private static Map<Long, ProbeResult> failures(
            Set<Long> sids, LongFunction<ProbeResult> probe) {
        Map<Long, ProbeResult> results = Survey.askEach(sids, probe::apply);
        results.values().removeIf(ProbeResult::isAdmitted);
        return results;
    }

    private ProbeResult probe(long sid, TlsContext files) {
        return MemberProofs.await(
                member.probe(sid, files, tls(), present.inputs().logins().servers()));
    }

    /** If all servers get another authority at once, each would wait for the others for ever. */
    private boolean waitForTheSameAuthorities(Set<Long> others) {
        Optional<String> own = waitingAuthorities();
        return own.isPresent()
                && Survey.askAll(
                                others,
                                sid ->
                                        members.ask(
                                                sid,
                                                Operations.PROVE_LINK.with(status.self().sid())))
                        .stream()
                        .allMatch(answer ->
                                answer.report()
                                        .flatMap(Reload.Proof::waitingAuthorities)
                                        .equals(own));
    }

    /** See {@link Reload.Proof}. */
    Optional<String> waitingAuthorities() {
        TlsContext now = certificates.of(tls().options()).get();
        return certificates
                .waiting(tls().options())
                .filter(next -> next.trustFault().isEmpty() && newNameFault(now, next).isEmpty())
                .map(next ->
                        UUID.nameUUIDFromBytes(
                                        next.authorities().stream()
                                                .map(key ->
                                                        Base64.getEncoder()
                                                                .encodeToString(key.getEncoded()))
                                                .sorted()
                                                .collect(Collectors.joining())
                                                .getBytes(StandardCharsets.US_ASCII))
                                .toString());
    }

    public void filesTaken() {
        // A server that its old files have cut off would wait up to a minute for its next attempt.
        member.dialVoters();
        // Only the members have proved that they do not need a removed authority.
        if (!presentAuthorities().containsAll(authorities)) {
            member.closeOutsiders();
        }
        authorities = presentAuthorities();
    }
}
