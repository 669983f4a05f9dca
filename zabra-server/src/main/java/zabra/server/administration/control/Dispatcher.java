package zabra.server.administration.control;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.AdminException.Kind;
import zabra.admin.operations.Call;
import zabra.admin.operations.Effect;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operation.Trait;
import zabra.admin.operations.Right;
import zabra.admin.reports.Outcome;
import zabra.admin.survey.ReportSource;
import zabra.admin.survey.Survey;
import zabra.peer.load.Accounting;
import zabra.peer.port.AdminRequests;
import zabra.protocol.Printable;
import zabra.server.run.Loggers;
import zabra.server.telemetry.audit.AuditLog;
import zabra.server.telemetry.status.ServerStatus;
import zabra.tree.prepare.AskedChange;

/**
 * Runs the operations of all entrances. It checks the right and the quorum, and writes the audit
 * log. Its methods block, so no event loop may call them. Thread-safe.
 */
public final class Dispatcher {

    private static final Logger LOG = Loggers.of(Dispatcher.class);

    /** An operation goes on after its caller has given up, so the wait for a turn has an end. */
    private static final int TURN_SECONDS = 10;

    /** Does the work of one operation. */
    interface Handler<A, R> {
        R run(A arguments, Caller caller) throws AdminException;
    }

    private final Rights rights;
    private final ServerStatus status;
    private final AuditLog audit;
    private final MemberRequests requests;
    private final Map<Operation<?, ?>, Handler<String, Record>> handlers =
            new ConcurrentHashMap<>();
    private final Semaphore heavyTurn = new Semaphore(1, true);

    public Dispatcher(Rights rights, ServerStatus status, AuditLog audit, MemberRequests requests) {
        this.rights = rights;
        this.status = status;
        this.audit = audit;
        this.requests = requests;
    }

    <A, R extends Record> void bind(Operation<A, R> operation, Handler<A, R> handler) {
        handlers.put(
                operation, (text, caller) -> handler.run(operation.arguments().read(text), caller));
    }

    public long ownId() {
        return requests.ownId();
    }

    /** For an entrance that shows only what its user may use. */
    public boolean allows(Caller caller, Right right) {
        return rights.has(caller, right);
    }

    /** Runs an operation on this server. */
    <R extends Record> R run(Caller caller, Call<R> call) throws AdminException {
        admit(caller, call);
        R reply;
        try {
            if (lacksQuorum(caller, call.operation())) {
                throw new AdminException(Kind.NO_QUORUM, "it has no quorum");
            }
            reply =
                    call.operation().has(Trait.HEAVY)
                            ? handleInTurn(caller, call)
                            : handle(caller, call);
        } catch (AdminException e) {
            // A command tries one server after the other to find a session.
            if (e.kind() != Kind.NOT_FOUND) {
                audit(caller, call, false);
            }
            throw e;
        }
        audit(caller, call, !(reply instanceof Outcome outcome) || outcome.succeeded());
        return reply;
    }

    /** Runs an operation on a member. The caller needs the right both here and there. */
    <R extends Record> R runOn(long sid, Caller caller, Call<R> call) throws AdminException {
        if (sid == ownId()) {
            return Survey.await(call.timeoutMillis(), () -> run(caller, call));
        }
        admit(caller, call);
        return MemberCall.of(caller, call).send(requests, sid, call);
    }

    /** All members, as this caller can ask them. */
    public ReportSource membersFor(Caller caller) {
        return new ReportSource() {
            @Override
            public List<Long> members() {
                Set<Long> ids = new TreeSet<>(Set.of(ownId()));
                status.member()
                        .filter(_ -> allows(caller, Right.MONITOR))
                        .ifPresent(member -> ids.addAll(member.membership().members().keySet()));
                return List.copyOf(ids);
            }

            @Override
            public <R extends Record> R call(long sid, Call<R> call) throws AdminException {
                return runOn(sid, caller, call);
            }
        };
    }

    private boolean lacksQuorum(Caller caller, Operation<?, ?> operation) {
        if (operation.has(Trait.NEEDS_QUORUM)) {
            return !status.isServing() || status.isReadOnly();
        }
        return operation.has(Trait.SHOWS_SHARED_STATE)
                && !status.isServing()
                && !caller.isLocalUser();
    }

    private void admit(Caller caller, Call<?> call) throws AdminException {
        try {
            rights.check(caller, call.operation().right());
        } catch (AdminException e) {
            audit(caller, call, false);
            throw e;
        }
    }

    private <R extends Record> R handleInTurn(Caller caller, Call<R> call) throws AdminException {
        try {
            if (!heavyTurn.tryAcquire(TURN_SECONDS, TimeUnit.SECONDS)) {
                throw new AdminException(Kind.FAILED, "it is busy with other reports");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException(Kind.FAILED, "it was interrupted", e);
        }
        try {
            return handle(caller, call);
        } finally {
            heavyTurn.release();
        }
    }

    private <R extends Record> R handle(Caller caller, Call<R> call) throws AdminException {
        try {
            Handler<String, Record> handler =
                    Objects.requireNonNull(
                            handlers.get(call.operation()), "the operation has no handler");
            return call.operation().reply().cast(handler.run(call.arguments(), caller));
        } catch (RuntimeException e) {
            LOG.warn(
                    "The request for {}{} failed",
                    AdminRequests.PATH,
                    Printable.line(Accounting.cut(call.path())),
                    e);
            throw new AdminException(Kind.FAILED, "it had an internal error; see its log", e);
        }
    }

    /** Also for an operation that the server has begun by itself. */
    public void audit(Caller caller, Call<?> call, boolean succeeded) {
        if (call.operation().effect() instanceof Effect.Changes(String name)) {
            audit.changed(
                    caller.sessionId(),
                    caller.identities(),
                    caller.address(),
                    new AskedChange(name, AdminRequests.PATH + call.path(), "", List.of()),
                    succeeded);
        }
    }
}
