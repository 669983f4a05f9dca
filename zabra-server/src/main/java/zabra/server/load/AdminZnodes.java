package zabra.server.load;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.network.client.ClientListener;
import zabra.peer.Peer;
import zabra.peer.load.Accounting;
import zabra.peer.load.Sample;
import zabra.peer.load.SampleWindow;
import zabra.peer.port.AdminRequests;
import zabra.peer.port.Clock;
import zabra.peer.tenant.LimitText;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.server.access.AccessReports;
import zabra.server.access.AccessZnodes;
import zabra.server.capacity.CapacityMonitor;
import zabra.server.capacity.ChildPages;
import zabra.server.events.ServerEvents;
import zabra.server.reports.Reports;
import zabra.server.reports.ServerFacts;
import zabra.server.reports.SessionQuery;
import zabra.tree.prepare.AskedChange;

/** Maps the paths below {@code /zookeeper/zabra} to reports and actions. Thread-safe. */
public final class AdminZnodes implements AdminRequests {
    private static final Logger LOG = LoggerFactory.getLogger(AdminZnodes.class);

    private final Peer peer;
    private final Clock clock;
    private final ServerEvents events;
    private final SessionControl sessions;
    private final TreeReports tree;
    private final CapacityMonitor capacity;
    private final FactSource facts;
    private final AccessZnodes access;

    /** Gives the facts of a member, or of this server if the id is empty. */
    public interface FactSource {
        Optional<ServerFacts> of(OptionalLong sid);
    }

    private AdminZnodes(
            Peer peer,
            ClientListener listener,
            Clock clock,
            ServerEvents events,
            CapacityMonitor capacity,
            FactSource facts,
            AccessZnodes access) {
        this.facts = facts;
        this.access = access;
        this.capacity = capacity;
        this.peer = peer;
        this.clock = clock;
        this.events = events;
        sessions = new SessionControl(peer, listener, clock);
        tree = new TreeReports(peer, sessions);
    }

    /** Lets the peer's clients reach the reports, and logs its limits. */
    public static void install(
            Peer peer,
            ClientListener listener,
            Clock clock,
            ServerEvents events,
            CapacityMonitor capacity,
            FactSource facts,
            AccessZnodes access,
            List<Id> administrators) {
        AdminZnodes znodes =
                new AdminZnodes(peer, listener, clock, events, capacity, facts, access);
        peer.connections().administer(znodes, administrators);
        peer.limits().onChange(znodes::logLimits);
        if (peer.limits().current().znodeVersion() >= 0) {
            znodes.logLimits();
        }
    }

    private void logLimits() {
        TenantLimits.Version now = peer.limits().current();
        List<String> lines =
                now.limits().stream().map(limit -> LimitText.line(limit.rule())).toList();
        String text =
                "The limits are now: " + (lines.isEmpty() ? "none" : String.join("; ", lines));
        LOG.info(text);
        now.problems()
                .forEach(problem -> LOG.warn("{}: {}", LimitText.PATH, Printable.line(problem)));
        // Everybody can see the timeline, so it names no path or identity.
        events.timeline().add("limits", "Limits in force: " + lines.size());
    }

    @Override
    public void handle(AdminRequests.Request request, Consumer<AdminRequests.Answer> answer) {
        Thread.ofVirtual()
                .name("zabra-report")
                .start(() -> {
                    AdminRequests.Answer result = AdminRequests.Answer.of(ErrorCode.SYSTEMERROR);
                    try {
                        result = answer(request);
                    } catch (IllegalArgumentException e) {
                        result = AdminRequests.Answer.of(ErrorCode.BADARGUMENTS);
                    } catch (RuntimeException e) {
                        LOG.warn(
                                "The request for {}{} failed",
                                PATH,
                                Printable.line(Accounting.cut(request.path())),
                                e);
                    } finally {
                        answer.accept(result);
                    }
                });
    }

    /** These reports may wait for other members, so they do not delay the others. */
    private AdminRequests.Answer answerAccess(AdminRequests.Request request) {
        if (request.op() != OpCode.GET_DATA) {
            return AdminRequests.Answer.of(ErrorCode.NONODE);
        }
        String json;
        try {
            json =
                    access.answer(
                            request.path().substring(AccessReports.PATH.length()),
                            request.identities());
        } catch (IOException e) {
            json = new JsonObject().put("failure", e.getMessage()).toString();
        }
        return new AdminRequests.Answer(ErrorCode.OK, json);
    }

    /** This report may wait for another member, too. */
    private AdminRequests.Answer answerFacts(String sid) {
        return facts.of(sid.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(sid)))
                .map(found ->
                        new AdminRequests.Answer(ErrorCode.OK, JsonRecords.write(found).toString()))
                .orElseGet(() -> AdminRequests.Answer.of(ErrorCode.NONODE));
    }

    private AdminRequests.Answer answer(AdminRequests.Request request) {
        if (Paths.isIn(request.path(), AccessReports.PATH)) {
            return answerAccess(request);
        }
        Step step = Step.of(request.path());
        if (request.op() == OpCode.GET_DATA && step.name().equals("facts")) {
            return answerFacts(step.next().name());
        }
        boolean dryRun = step.name().equals(LeaderMove.CHECK);
        return request.op() == OpCode.GET_DATA && (dryRun || step.name().equals(LeaderMove.MOVE))
                ? moveLeader(
                        request, new MoveLeader(Long.parseLong(step.rest().substring(1)), dryRun))
                : answer(request, step);
    }

    /** One at a time, which limits the memory and the CPU that reports take. */
    private synchronized AdminRequests.Answer answer(AdminRequests.Request request, Step step) {
        if (request.op() == OpCode.DELETE) {
            return AdminRequests.Answer.of(act(request, step) ? ErrorCode.OK : ErrorCode.NONODE);
        }
        if (step.name().equals("children")) {
            return ChildPages.answer(
                    peer, step.next().name(), step.next().rest(), request.identities());
        }
        Record report =
                switch (step.name()) {
                    case "load" -> load(step.next());
                    case "subtrees" -> tree.subtrees();
                    case "capacity" -> capacity.report().table();
                    case "events" -> ReportJson.events(peer.accounting(), events.timeline());
                    case "limits" -> ReportJson.limits(peer.limits().current());
                    case "znode" -> tree.znode(step.rest());
                    case "sessions" -> tree.session(step.session());
                    case "session-list" ->
                            new SessionPage(peer, sessions)
                                    .report(SessionQuery.parse(step.rest().substring(1)));
                    default -> null;
                };
        return report == null
                ? AdminRequests.Answer.of(ErrorCode.NONODE)
                : new AdminRequests.Answer(ErrorCode.OK, JsonRecords.write(report).toString());
    }

    private boolean act(AdminRequests.Request request, Step step) {
        boolean expires = step.name().equals("sessions");
        boolean done =
                expires
                        ? sessions.expire(step.session(), request.identities())
                        : step.name().equals("connections") && sessions.disconnect(step.session());
        if (done) {
            LOG.info(
                    "{} session 0x{} for the administrator at {}",
                    expires ? "Expiring" : "Disconnecting",
                    Long.toHexString(step.session()),
                    request.remoteAddress());
            audit(request, "delete", true);
        }
        return done;
    }

    private AdminRequests.Answer moveLeader(AdminRequests.Request request, MoveLeader wanted) {
        LeaderMove result = LeaderMove.run(peer, wanted);
        if (!wanted.dryRun()) {
            LOG.info(
                    "The administrator at {} has asked for server {} as the leader. {}",
                    request.remoteAddress(),
                    wanted.successor(),
                    result.text());
            audit(request, "moveLeader", result.succeeded());
        }
        return new AdminRequests.Answer(ErrorCode.OK, JsonRecords.write(result).toString());
    }

    private void audit(AdminRequests.Request request, String operation, boolean succeeded) {
        events.audit()
                .changed(
                        request.sessionId(),
                        request.identities(),
                        request.remoteAddress(),
                        new AskedChange(operation, PATH + request.path(), "", List.of()),
                        succeeded);
    }

    private Reports.Load load(Step step) {
        SampleWindow window =
                switch (step.name()) {
                    case "now" -> peer.accounting().now();
                    case "recent" -> peer.accounting().recent();
                    default -> null;
                };
        Predicate<Sample> filter = filter(step.next());
        if (window == null || filter == null) {
            return null;
        }
        long now = clock.monotonicMillis();
        return new LoadReport(
                        window.samples(now).stream().filter(filter).toList(), window.seconds(now))
                .report();
    }

    private static Predicate<Sample> filter(Step step) {
        return switch (step.name()) {
            case "" -> _ -> true;
            case "session" -> {
                long id = step.session();
                yield sample -> sample.client().sessionId() == id;
            }
            case "identity" ->
                    sample -> sample.client().identities().contains(step.rest().substring(1));
            case "path" -> sample -> Paths.isIn(sample.path(), step.rest());
            default -> null;
        };
    }

    /** The first name of a path, and the path behind it. */
    private record Step(String name, String rest) {
        static Step of(String path) {
            String[] parts = path.split("/", 3);
            return new Step(
                    parts.length > 1 ? parts[1] : "", "/" + (parts.length > 2 ? parts[2] : ""));
        }

        Step next() {
            return of(rest);
        }

        long session() {
            return Long.parseUnsignedLong(rest.replaceFirst("^/0x", ""), 16);
        }
    }
}
