package zabra.server.administration.control;

import java.util.List;
import java.util.Optional;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.reports.AccessReports;
import zabra.json.JsonRecords;
import zabra.protocol.Id;

/**
 * The JSON with which a member passes on a user's call. The services other than {@link #REPORTS}
 * ignore some fields.
 *
 * @param session in hexadecimal
 */
public record MemberCall(
        String service,
        Optional<Boolean> delete,
        String path,
        String session,
        String host,
        List<Id> identities) {

    static final String REPORTS = "reports";

    /** The asking member decides who sees the facts. */
    static final String FACTS = "facts";

    /** Release 0.9.0 sends this service. Its paths are relative to {@link AccessReports#PATH}. */
    static final String ACCESS = "access rules";

    static MemberCall of(Caller caller, Call<?> call) {
        String service = call.operation().equals(Operations.FACTS) ? FACTS : REPORTS;
        return new MemberCall(
                service,
                Optional.of(call.isDelete()),
                call.path(),
                Long.toHexString(caller.sessionId()),
                caller.host(),
                service.equals(FACTS) ? List.of() : caller.identities());
    }

    <R extends Record> R send(MemberRequests requests, long sid, Call<R> call)
            throws AdminException {
        return requests.ask(sid, service, JsonRecords.write(this), call.timeoutMillis()).open(call);
    }

    Caller caller() {
        return service.equals(FACTS)
                ? Caller.MEMBER
                : Caller.user(
                        identities,
                        session.isEmpty() ? 0 : Long.parseUnsignedLong(session, 16),
                        host);
    }

    Call<?> call() throws AdminException {
        return switch (service) {
            case FACTS -> Operations.FACTS.call();
            case ACCESS -> Call.parse(false, AccessReports.PATH + path);
            default -> Call.parse(delete.orElse(false), path);
        };
    }
}
