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
import zabra.peer.network.MemberCalls;
import zabra.server.reports.Row;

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

    /** A request that is on its way. */
    record Pending(CompletableFuture<byte[]> reply) {
        /**
         * Waits for the service's value. Without a reply the code is {@code NO_ANSWER}, and the
         * request may have run.
         */
        Row await() throws ApiException {
            Row result;
            try {
                result = Row.of(JsonReader.read(new String(reply.join(), StandardCharsets.UTF_8)));
            } catch (CompletionException e) {
                throw ApiException.noAnswer(
                        Objects.toString(e.getCause().getMessage(), "timed out"));
            } catch (IOException e) {
                throw ApiException.noAnswer(e.getMessage());
            }
            if (result.fields().containsKey("value")) {
                return result.row("value");
            }
            throw new ApiException(
                    Math.clamp((long) result.number("status"), 400, 599),
                    result.text("error"),
                    result.text("message"));
        }
    }

    Pending send(long to, String service, JsonObject request, int timeoutMillis) {
        request.put("service", service);
        if (to == sid) {
            return new Pending(
                    CompletableFuture.supplyAsync(
                                    () -> reply(() -> run(ApiRequest.parse(request.toString()))),
                                    Console.THREADS)
                            .orTimeout(timeoutMillis, TimeUnit.MILLISECONDS));
        }
        String ticket = UUID.randomUUID().toString();
        offered.put(ticket, request);
        return new Pending(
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
            return new ApiRequest(
                    new Pending(call(from, "fetch", ticket, FETCH_MILLIS)).await().fields());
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
