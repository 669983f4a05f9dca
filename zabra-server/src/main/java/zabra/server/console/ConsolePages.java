package zabra.server.console;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import zabra.console.ConsoleFiles;
import zabra.json.JsonFormat;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpCall;
import zabra.network.http.HttpPage;
import zabra.protocol.ErrorCode;
import zabra.server.config.ConsoleConfig;

/**
 * Serves the console's files and calls by HTTP, and applies the checks that all calls share.
 * Thread-safe.
 */
final class ConsolePages implements HttpPage {
    private static final String API = "/api/";
    private static final int CALLS_MAX = 16;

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

    private record Endpoint(Access access, Handler handler) {}

    private final ConsoleConfig config;
    private final BrowserGuard guard;
    private final LoginApi login;
    private final Map<String, Endpoint> endpoints = new HashMap<>();
    private final Semaphore calls = new Semaphore(CALLS_MAX);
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

    ConsolePages(ConsoleConfig config, LoginApi login) {
        this.config = config;
        this.guard = new BrowserGuard(config.hosts());
        this.login = login;
    }

    /** Adds a call, before the port opens. */
    void add(String name, Access access, Handler handler) {
        endpoints.put(API + name, new Endpoint(access, handler));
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
            return json(200, run(call, endpoints.get(call.path())));
        } catch (ApiException e) {
            return json(e.status(), e.json());
        }
    }

    private Object run(HttpCall call, Endpoint endpoint) throws ApiException {
        guard.checkHost(call);
        guard.checkOrigin(call);
        UserSession user = login.user(call);
        if (endpoint.access() != Access.OPEN && !login.isAdmitted(user)) {
            throw ApiException.of(ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);
        }
        if (endpoint.access() == Access.WRITE && !config.write()) {
            throw new ApiException(
                    403,
                    "READ_ONLY",
                    "This console is read-only. Set console.write=true to allow changes.");
        }
        if (!calls.tryAcquire()) {
            throw ApiException.busy();
        }
        try {
            return endpoint.handler().answer(user, ApiRequest.read(call.body()));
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
