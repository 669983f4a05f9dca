package zabra.server.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.peer.connection.ConnectionContext;
import zabra.peer.port.AdminRequests;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.server.checklist.OwnFacts;
import zabra.server.config.AuthConfig;
import zabra.server.events.Timeline;
import zabra.server.reports.Reports;
import zabra.server.reports.ServerFacts;
import zabra.server.status.CapacityWarning;
import zabra.server.status.ServerStatus;

/**
 * Gives this server's reports to the console of any member. It decides by the user's identities and
 * by its own configuration, as it does for a client. The asking server has no rights of its own.
 * Thread-safe.
 */
public final class ReportService {
    static final String NAME = "reports";

    /**
     * The {@link ServerFacts}. They hold no secret, so the asking console decides who sees them.
     */
    private static final String FACTS = "facts";

    /** Less than a console waits for the facts. */
    private static final long FACTS_MILLIS = 700;

    /**
     * The timeline, the charts and the capacity warnings. It needs no quorum, and no administrator.
     */
    static final String OVERVIEW = "/overview";

    private record Overview(List<Timeline.Entry> timeline, List<Reports.Usage> capacity) {}

    /** Reports run one at a time, and go on after their callers have timed out. */
    private final Semaphore waiting = new Semaphore(32);

    private final AuthConfig auth;
    private final ConnectionContext clients;
    private final ServerStatus status;
    private final TreeBrowser browser;
    private final Timeline timeline;
    private final ChartSamples samples;
    private final OwnFacts facts;

    public ReportService(
            AuthConfig auth,
            ConnectionContext clients,
            ServerStatus status,
            TreeBrowser browser,
            Timeline timeline,
            ChartSamples samples,
            OwnFacts facts) {
        this.auth = auth;
        this.clients = clients;
        this.status = status;
        this.browser = browser;
        this.timeline = timeline;
        this.samples = samples;
        this.facts = facts;
    }

    public void addTo(MemberRequests members) {
        members.serve(NAME, this::answer);
        members.serve(FACTS, _ -> JsonRecords.write(facts.get(FACTS_MILLIS)));
    }

    /** Asks a member for its facts. They are empty if it does not answer, or is too old. */
    public static Optional<ServerFacts> factsOf(
            MemberRequests members, long sid, int timeoutMillis) {
        try {
            return ServerFacts.of(members.ask(sid, FACTS, new JsonObject(), timeoutMillis));
        } catch (ApiException e) {
            return Optional.empty();
        }
    }

    /** Whether a console would show the members to a user without any identity. */
    public static boolean showsMembersToAnybody(AuthConfig auth, TreeBrowser browser) {
        return LoginApi.isAdmitted(auth, List.of()) && browser.showsMembers(List.of());
    }

    static JsonObject request(UserSession user, boolean delete, String path) {
        return new JsonObject()
                .put("delete", delete)
                .put("path", path)
                .put("session", Long.toHexString(user.sessionId()))
                .put("host", user.client().host())
                .put("identities", ApiRequest.json(user.identities()));
    }

    private Object answer(ApiRequest request) throws ApiException {
        List<Id> identities = request.identities();
        if (!LoginApi.isAdmitted(auth, identities)) {
            throw ApiException.of(ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);
        }
        String path = request.text("path");
        if (path.equals(OVERVIEW)) {
            return overview(request, identities).put("samples", samples.all());
        }
        if (!clients.isAdministrator(identities)) {
            throw new ApiException(403, "NOT_ADMINISTRATOR", "you are not an administrator there");
        }
        if (!status.isServing()) {
            throw new ApiException(503, "NO_QUORUM", "it has no quorum");
        }
        return ask(request, request.flag("delete") ? OpCode.DELETE : OpCode.GET_DATA, path);
    }

    private JsonObject overview(ApiRequest request, List<Id> identities) throws ApiException {
        return JsonRecords.write(
                new Overview(
                        browser.showsMembers(identities) ? timeline.entries() : List.of(),
                        clients.isAdministrator(identities)
                                ? JsonRecords.read(
                                                Reports.Capacity.class,
                                                ask(request, OpCode.GET_DATA, "/capacity"))
                                        .capacity()
                                : status.capacityWarnings().stream()
                                        .map(ReportService::usage)
                                        .toList()));
    }

    private static Reports.Usage usage(CapacityWarning warning) {
        return new Reports.Usage(
                warning.kind(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                warning.share(),
                true,
                warning.message(),
                warning.advice(),
                warning.replicated());
    }

    private Object ask(ApiRequest request, OpCode op, String path) throws ApiException {
        CompletableFuture<AdminRequests.Answer> result = new CompletableFuture<>();
        AdminRequests.Request asked =
                new AdminRequests.Request(
                        op,
                        path,
                        Long.parseUnsignedLong(request.text("session"), 16),
                        request.identities(),
                        "/" + request.text("host") + ":0");
        if (!waiting.tryAcquire()) {
            throw ApiException.noAnswer("it is busy with other reports");
        }
        clients.admin().handle(asked, result::complete);
        AdminRequests.Answer answer = result.join();
        waiting.release();
        if (answer.error() != ErrorCode.OK) {
            throw ApiException.of(answer.error());
        }
        return answer.text() == null ? Map.of() : ApiRequest.parse(answer.text()).fields();
    }
}
