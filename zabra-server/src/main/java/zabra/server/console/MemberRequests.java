package zabra.server.console;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.json.JsonObject;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;
import zabra.peer.network.MemberCalls;
import zabra.server.reports.Survey;

/**
 * Lets a console use the services of each member, also of this one. Thread-safe.
 *
 * <p>A request names its user, so it must come from a member. The caller therefore sends only a
 * random ticket. The other server fetches the request with that ticket, from the caller's address
 * in the configuration. So a stranger cannot make a request, even if the quorum port has neither
 * TLS nor SASL.
 */
public final class MemberRequests {
    private static final Logger LOG = LoggerFactory.getLogger(MemberRequests.class);
    private static final Pattern CALL = Pattern.compile("(run|fetch) (\\d{1,18}) ([0-9a-f-]{36})");
    private static final int FETCH_MILLIS = 2_500;

    /** Answers with a value for {@link JsonFormat#write}. It may block. */
    interface Service {
        Object answer(ApiRequest request) throws ApiException;
    }

    private final long sid;

    /** Null in a standalone server. */
    private final MemberCalls calls;

    private final Map<String, Service> services = new ConcurrentHashMap<>();

    /** Requests by their tickets, until they are fetched or their calls end. */
    private final Map<String, JsonObject> offered = new ConcurrentHashMap<>();

    /**
     * @param calls null in a standalone server
     */
    public MemberRequests(long sid, MemberCalls calls) {
        this.sid = sid;
        this.calls = calls;
        if (calls != null) {
            calls.answerWith((call, reply) ->
                    Console.THREADS.execute(() -> reply.accept(reply(() -> handle(call)))));
        }
    }

    long ownId() {
        return sid;
    }

    void serve(String name, Service service) {
        services.put(name, service);
    }

    /** A reply has either the value of a service, or the fields of an {@link ApiException}. */
    public record Reply(Map<String, Object> value, int status, String error, String message) {}

    private static Map<String, Object> await(CompletableFuture<byte[]> bytes) throws ApiException {
        Object json;
        try {
            json = JsonReader.read(new String(bytes.join(), StandardCharsets.UTF_8));
        } catch (CompletionException e) {
            throw ApiException.noAnswer(Objects.toString(e.getCause().getMessage(), "timed out"));
        } catch (IOException e) {
            throw ApiException.noAnswer(e.getMessage());
        }
        Reply reply = JsonRecords.read(Reply.class, json);
        if (json instanceof Map<?, ?> fields && fields.containsKey("value")) {
            return reply.value();
        }
        throw new ApiException(
                Math.clamp(reply.status(), 400, 599), reply.error(), reply.message());
    }

    /**
     * Waits for the value of a member's service. Without a reply the code is {@code NO_ANSWER}, and
     * the request may have run.
     */
    Object ask(long to, String service, JsonObject request, int timeoutMillis) throws ApiException {
        request.put("service", service);
        if (to == sid) {
            return await(
                    Survey.start(() -> reply(() -> run(ApiRequest.parse(request.toString()))))
                            .orTimeout(timeoutMillis, TimeUnit.MILLISECONDS));
        }
        String ticket = UUID.randomUUID().toString();
        offered.put(ticket, request);
        return await(
                call(to, "run", ticket, timeoutMillis)
                        .whenComplete((_, _) -> offered.remove(ticket)));
    }

    private CompletableFuture<byte[]> call(long to, String verb, String ticket, int timeoutMillis) {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        if (calls == null) {
            return CompletableFuture.failedFuture(new IOException("it is not a member"));
        }
        calls.call(
                to,
                (verb + " " + sid + " " + ticket).getBytes(StandardCharsets.US_ASCII),
                timeoutMillis,
                new MemberCalls.Outcome() {
                    @Override
                    public void replied(byte[] reply) {
                        result.complete(reply);
                    }

                    @Override
                    public void failed(String problem) {
                        result.completeExceptionally(new IOException(problem));
                    }
                });
        // The quorum loop reports nothing after it has stopped.
        return result.orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    private Object handle(byte[] bytes) throws ApiException {
        Matcher call = CALL.matcher(new String(bytes, StandardCharsets.US_ASCII));
        if (!call.matches()) {
            throw ApiException.noAnswer("it does not know this call");
        }
        if (call.group(1).equals("run")) {
            return run(fetch(Long.parseLong(call.group(2)), call.group(3)));
        }
        JsonObject request = offered.remove(call.group(3));
        if (request == null) {
            throw ApiException.noAnswer("there is no such ticket");
        }
        return request;
    }

    private ApiRequest fetch(long from, String ticket) throws ApiException {
        try {
            return new ApiRequest(await(call(from, "fetch", ticket, FETCH_MILLIS)));
        } catch (ApiException e) {
            throw ApiException.noAnswer(
                    "it cannot call back the quorum port of server "
                            + from
                            + ": "
                            + e.getMessage());
        }
    }

    private Object run(ApiRequest request) throws ApiException {
        String name = request.text("service");
        Service service = services.get(name);
        if (service == null) {
            throw ApiException.noAnswer("it has no " + name);
        }
        return service.answer(request);
    }

    /** Makes the value of a reply. */
    interface Work {
        Object run() throws ApiException;
    }

    private static byte[] reply(Work work) {
        ApiException failure;
        try {
            byte[] reply = encode(new JsonObject().put("value", work.run()));
            if (reply.length <= MemberCalls.REPLY_BYTES_MAX) {
                return reply;
            }
            failure = ApiException.invalid("The answer is too large for the console.");
        } catch (ApiException e) {
            failure = e;
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.warn("A request of a console failed", e);
            failure = ApiException.noAnswer("it had an internal error; see its log");
        }
        return encode(failure.json().put("status", failure.status()));
    }

    private static byte[] encode(JsonObject json) {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
