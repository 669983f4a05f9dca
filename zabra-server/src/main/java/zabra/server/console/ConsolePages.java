package zabra.server.console;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Envelope;
import zabra.console.ConsoleFiles;
import zabra.json.JsonFormat;
import zabra.json.JsonObject;
import zabra.network.client.LocalConnection;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpCall;
import zabra.network.http.HttpPage;
import zabra.protocol.ErrorCode;
import zabra.server.administration.control.MemberRequests;
import zabra.server.config.ConsoleConfig;

/**
 * Serves the console's files and calls by HTTP, and applies the checks that all calls share.
 * Thread-safe.
 */
final class ConsolePages implements HttpPage {
    private static final String API = "/api/";
    private static final int CALLS_MAX = 16;
    private static final String SERVICE = "console";

    /** Less than the page waits. */
    private static final int FORWARD_MILLIS = 12_000;

    /** What a call needs. */
    enum Access {
        /** Nothing. */
        OPEN,
        /** An identity that the server requires of all clients. */
        READ,
        /** The same, and {@code console.write}. */
        WRITE
    }

    /** Answers a call with a value for {@link JsonFormat#write}. */
    interface Handler {
        Object answer(UserSession user, ApiRequest request) throws ApiException;
    }

    private interface Work {
        Object run() throws ApiException;
    }

    private record Endpoint(Access access, Handler handler) {}

    private final ConsoleConfig config;
    private final BrowserGuard guard;
    private final LoginApi login;
    private final MemberRequests members;
    private final Map<String, Endpoint> endpoints = new HashMap<>();
    private final Semaphore calls = new Semaphore(CALLS_MAX);

    /** Calls that wait for a silent member must not keep this server's own users out. */
    private final Semaphore forwardedCalls = new Semaphore(CALLS_MAX);

    private final Map<String, String> headers =
            Map.of(
                    "Content-Security-Policy",
                    ConsoleFiles.contentSecurityPolicy(),
                    "X-Content-Type-Options",
                    "nosniff",
                    "Referrer-Policy",
                    "same-origin",
                    "Cross-Origin-Resource-Policy",
                    "same-origin");

    ConsolePages(ConsoleConfig config, LoginApi login, MemberRequests members) {
        this.members = members;
        this.config = config;
        this.guard = new BrowserGuard(config.hosts());
        this.login = login;
    }

    /** Adds a call, before the port opens. */
    void add(String name, Access access, Handler handler) {
        endpoints.put(API + name, new Endpoint(access, handler));
    }

    /** Lets other members forward calls, after the last {@link #add}. */
    void serveMembers() {
        members.serve(SERVICE, this::answerMember);
    }

    Map<String, HttpPage> pages() {
        Map<String, HttpPage> pages = new HashMap<>();
        ConsoleFiles.DIRECTORIES.forEach(directory -> pages.put(directory, this::file));
        endpoints.keySet().forEach(path -> pages.put(path, this));
        return pages;
    }

    private HttpAnswer file(HttpCall call) {
        try {
            guard.checkHost(call);
        } catch (ApiException e) {
            return reply(e.status(), "text/plain", e.getMessage() + "\n");
        }
        return ConsoleFiles.find(call.path())
                .map(file -> reply(200, file.type(), file.text()))
                .orElseGet(() -> reply(404, "text/plain", "There is no such page.\n"));
    }

    @Override
    public boolean takesPost() {
        return true;
    }

    @Override
    public HttpAnswer answer(HttpCall call) {
        try {
            return json(200, route(call));
        } catch (ApiException e) {
            return json(e.status(), e.json());
        }
    }

    private Object route(HttpCall call) throws ApiException {
        guard.checkHost(call);
        guard.checkOrigin(call);
        Endpoint endpoint = endpoints.get(call.path());
        String token = call.header("Zabra-Token").orElse("");
        if (login.serverOf(token) != members.ownId()) {
            checkWrite(endpoint);
            return counted(forwardedCalls, () -> forward(call, token, endpoint));
        }
        UserSession user = admit(login.client(call), token, endpoint);
        return counted(calls, () -> endpoint.handler().answer(user, ApiRequest.read(call.body())));
    }

    /** Behind a load balancer, a call may reach another server than its login did. */
    private Object forward(HttpCall call, String token, Endpoint endpoint) throws ApiException {
        LocalConnection.Client client = login.client(call);
        long server = login.serverOf(token);
        JsonObject request =
                new JsonObject()
                        .put("call", call.path())
                        .put("token", token)
                        .put("host", client.host())
                        .put("secure", client.secure())
                        .put("identities", ApiRequest.json(client.identities()))
                        .put("body", ApiRequest.read(call.body()).fields());
        try {
            return askMember(server, request);
        } catch (ApiException e) {
            if (!e.code().equals("NO_ANSWER")) {
                throw e;
            }
            throw endpoint.access() == Access.WRITE
                    ? ApiException.of(ErrorCode.CONNECTIONLOSS)
                    : new ApiException(
                            403,
                            "LOGIN_ENDED",
                            "The server that has your login does not answer. Log in again.");
        }
    }

    private Object askMember(long server, JsonObject request) throws ApiException {
        try {
            Envelope reply = members.ask(server, SERVICE, request, FORWARD_MILLIS);
            return reply.value()
                    .orElseThrow(() ->
                            new ApiException(
                                    Math.clamp(reply.status().orElse(500), 400, 599),
                                    reply.error(),
                                    reply.message()));
        } catch (AdminException e) {
            throw ApiException.noAnswer(e.getMessage());
        }
    }

    private JsonObject answerMember(Map<String, Object> request) {
        try {
            return Envelope.success(forwarded(new ApiRequest(request)));
        } catch (ApiException e) {
            return Envelope.failure(e.code(), e.getMessage(), e.status());
        }
    }

    private Object forwarded(ApiRequest request) throws ApiException {
        Endpoint endpoint = endpoints.get(request.text("call"));
        if (endpoint == null) {
            throw ApiException.invalid(
                    "The server that has your login runs another release. Log in again.");
        }
        UserSession user =
                admit(
                        new LocalConnection.Client(
                                request.text("host"), request.flag("secure"), request.identities()),
                        request.text("token"),
                        endpoint);
        return counted(calls, () -> endpoint.handler().answer(user, request.object("body")));
    }

    private UserSession admit(LocalConnection.Client client, String token, Endpoint endpoint)
            throws ApiException {
        UserSession user = login.user(client, token);
        if (endpoint.access() != Access.OPEN && !login.isAdmitted(user)) {
            throw ApiException.of(ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);
        }
        checkWrite(endpoint);
        return user;
    }

    private void checkWrite(Endpoint endpoint) throws ApiException {
        if (endpoint.access() == Access.WRITE && !config.write()) {
            throw new ApiException(
                    403,
                    "READ_ONLY",
                    "This console is read-only. Set console.write=true to allow changes.");
        }
    }

    private static Object counted(Semaphore calls, Work work) throws ApiException {
        if (!calls.tryAcquire()) {
            throw ApiException.busy();
        }
        try {
            return work.run();
        } finally {
            calls.release();
        }
    }

    private HttpAnswer json(int status, Object value) {
        return reply(status, "application/json", JsonFormat.COMPACT.write(value));
    }

    private HttpAnswer reply(int status, String type, String text) {
        return new HttpAnswer(status, type + "; charset=utf-8", text, headers, Optional.empty());
    }
}
