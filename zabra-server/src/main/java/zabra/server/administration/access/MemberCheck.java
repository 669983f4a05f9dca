package zabra.server.administration.access;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import zabra.admin.operations.Operations;
import zabra.admin.survey.Route;
import zabra.consensus.quorum.Membership;
import zabra.peer.Peer;
import zabra.peer.ensemble.MemberView;
import zabra.peer.port.Clock;
import zabra.protocol.Printable;
import zabra.server.run.Loggers;
import zabra.server.telemetry.status.LearnerStatus;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/**
 * Finds the servers that serve clients without the enforced rules. A leader asks each learner once
 * for each of its connections, and a learner asks its leader. One thread, except for {@link
 * #links}.
 */
final class MemberCheck {
    private static final Logger LOG = Loggers.of(MemberCheck.class);

    /** A server that stops, or one lost call, is no reason for an alarm. */
    private static final int FAILURES_MIN = 2;

    private static final long RETRY_MILLIS = 30_000;
    private static final int RETRIES_PER_LINE = 20;

    /** One connection to another server. A later connection has another name. */
    record Link(long sid, String name) {}

    private static final class Attempts {
        boolean confirmed;
        int failures;
        long nextMillis = Long.MIN_VALUE;

        /**
         * The version of the membership at the last call. A later one may have the server's
         * address.
         */
        long version;
    }

    private final Peer peer;
    private final ServerStatus status;
    private final Route members;
    private final Clock clock;
    private final Map<Link, Attempts> attempts = new LinkedHashMap<>();

    MemberCheck(Peer peer, ServerStatus status, Route members, Clock clock) {
        this.peer = peer;
        this.status = status;
        this.members = members;
        this.clock = clock;
    }

    /** The servers that this one knows to serve clients. */
    List<Link> links() {
        QuorumStatus member = status.member().orElse(null);
        if (member == null) {
            return List.of();
        }
        MemberView view = peer.view();
        if (view.serving() && view.leader() != status.serverId()) {
            return List.of(new Link(view.leader(), "epoch " + view.epoch()));
        }
        return member.learners().stream()
                .filter(LearnerStatus::serving)
                .map(learner -> new Link(learner.sid(), learner.remoteAddress()))
                .toList();
    }

    void run() {
        // A leader cannot call back a server that is no member, so it would confirm nothing.
        Optional<Membership> membership =
                status.member()
                        .map(QuorumStatus::membership)
                        .filter(now -> now.members().containsKey(status.serverId()));
        List<Link> links =
                peer.access().state().enforced() == null || membership.isEmpty()
                        ? List.of()
                        : links();
        attempts.keySet().retainAll(links);
        for (Link link : links) {
            Attempts own = attempts.computeIfAbsent(link, _ -> new Attempts());
            long version = membership.orElseThrow().version();
            if (!own.confirmed
                    && (clock.monotonicMillis() >= own.nextMillis || version != own.version)) {
                own.version = version;
                ask(link, own);
            }
        }
        peer.access()
                .setIgnoringServers(
                        attempts.entrySet().stream()
                                .filter(each -> each.getValue().failures >= FAILURES_MIN)
                                .map(each -> each.getKey().sid())
                                .toList());
    }

    private void ask(Link link, Attempts own) {
        try {
            members.call(link.sid(), Operations.APPLIES_RULES.call());
            own.confirmed = true;
            own.failures = 0;
        } catch (IOException e) {
            if (++own.failures >= FAILURES_MIN) {
                own.nextMillis = clock.monotonicMillis() + RETRY_MILLIS;
            }
            if (own.failures % RETRIES_PER_LINE == FAILURES_MIN) {
                LOG.error(
                        "Server {} serves clients, but does not confirm that it applies the access"
                                + " rules: {}. If it is ZooKeeper, its clients get"
                                + " around the rules. Migrate it or stop it. See docs/access.md",
                        link.sid(),
                        Printable.line(String.valueOf(e.getMessage())));
            }
        }
    }
}
