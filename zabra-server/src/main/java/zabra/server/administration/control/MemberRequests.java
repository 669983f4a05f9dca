package zabra.server.administration.control;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Envelope;
import zabra.json.JsonObject;
import zabra.network.threads.Work;
import zabra.peer.network.MemberCalls;
import zabra.server.run.Loggers;

/**
 * Carries JSON requests to the services of other members, at their quorum ports. Thread-safe.
 *
 * <p>A request names its user, so it must come from a member. The caller therefore sends only a
 * random ticket. The other server fetches the request with that ticket, from the caller's address
 * in the configuration. So a stranger cannot make a request, even if the quorum port has neither
 * TLS nor SASL.
 */
public final class MemberRequests {
    private static final Logger LOG = Loggers.of(MemberRequests.class);
    private static final Pattern CALL = Pattern.compile("(run|fetch) (\\d{1,18}) ([0-9a-f-]{36})");
    private static final int FETCH_MILLIS = 2_500;

    /** Answers with the JSON of an {@link Envelope}. It may block. */
    public interface Service {
        JsonObject answer(Map<String, Object> request);
    }

    private final long sid;

    /** Null in a standalone server. */
    private final @Nullable MemberCalls calls;

    private final Map<String, Service> services = new ConcurrentHashMap<>();

    /** Requests by their tickets, until they are fetched or their calls end. */
    private final Map<String, JsonObject> offered = new ConcurrentHashMap<>();

    /**
     * @param calls null in a standalone server
     */
    public MemberRequests(long sid, @Nullable MemberCalls calls) {
        this.sid = sid;
        this.calls = calls;
        if (calls != null) {
            calls.answerWith(
                    (call, reply) -> threadFor(call).execute(() -> reply.accept(reply(call))));
        }
    }

    /** A fetch does not block, and the threads of all reports may be waiting for it. */
    private static Executor threadFor(byte[] call) {
        return new String(call, StandardCharsets.US_ASCII).startsWith("run")
                ? Work.REPORT
                : Runnable::run;
    }

    public long ownId() {
        return sid;
    }

    public void serve(String name, Service service) {
        services.put(name, service);
    }

    private static Envelope await(CompletableFuture<byte[]> bytes) throws AdminException {
        try {
            return Envelope.parse(new String(bytes.join(), StandardCharsets.UTF_8));
        } catch (CompletionException e) {
            throw AdminException.noAnswer(
                    e.getCause() instanceof IOException problem
                            ? String.valueOf(problem.getMessage())
                            : "timed out");
        }
    }

    /**
     * Waits for the answer of a member's service.
     *
     * @throws AdminException without an answer. The request may have run
     */
    public Envelope ask(long to, String service, JsonObject request, int timeoutMillis)
            throws AdminException {
        String ticket = UUID.randomUUID().toString();
        offered.put(ticket, request.put("service", service).put("to", to));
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

    private JsonObject handle(byte[] bytes) throws AdminException {
        Matcher call = CALL.matcher(new String(bytes, StandardCharsets.US_ASCII));
        if (!call.matches()) {
            throw AdminException.noAnswer("it does not know this call");
        }
        if (call.group(1).equals("run")) {
            return run(fetch(Long.parseLong(call.group(2)), call.group(3)));
        }
        JsonObject request = offered.remove(call.group(3));
        if (request == null) {
            throw AdminException.noAnswer("there is no such ticket");
        }
        return Envelope.success(request);
    }

    private Map<String, Object> fetch(long from, String ticket) throws AdminException {
        if (calls == null || !calls.isMember(from)) {
            throw AdminException.noAnswer("it does not know server " + from + " as a member");
        }
        try {
            Envelope fetched = await(call(from, "fetch", ticket, FETCH_MILLIS));
            return fetched.value().orElseThrow(() -> AdminException.noAnswer(fetched.message()));
        } catch (AdminException e) {
            throw AdminException.noAnswer(
                    "it cannot call back the quorum port of server "
                            + from
                            + ": "
                            + e.getMessage());
        }
    }

    private JsonObject run(Map<String, Object> request) throws AdminException {
        if (request.get("to") instanceof Number to && to.longValue() != sid) {
            throw AdminException.noAnswer("server " + sid + " answers at its quorum address");
        }
        String name = String.valueOf(request.get("service"));
        Service service = services.get(name);
        if (service == null) {
            throw AdminException.noAnswer("it has no " + name);
        }
        return service.answer(request);
    }

    private byte[] reply(byte[] call) {
        AdminException failure;
        try {
            byte[] reply = encode(handle(call));
            if (reply.length <= MemberCalls.REPLY_BYTES_MAX) {
                return reply;
            }
            failure =
                    new AdminException(
                            AdminException.Kind.FAILED,
                            "its answer is too large for a call between members");
        } catch (AdminException e) {
            failure = e;
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.warn("A request of another member failed", e);
            failure = AdminException.noAnswer("it had an internal error; see its log");
        }
        return encode(Envelope.failure(failure));
    }

    private static byte[] encode(JsonObject json) {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
