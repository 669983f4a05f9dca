package zabra.server.console;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import zabra.json.JsonObject;
import zabra.protocol.Id;
import zabra.server.access.AccessZnodes;
import zabra.server.access.OtherMembers;
import zabra.server.reports.ReportSource;

/** Carries the access reports between members. Each member checks the user itself. Thread-safe. */
public record AccessService(MemberRequests members) implements OtherMembers {
    /** An older Zabra answers "it has no" and this name, and users see that answer. */
    private static final String NAME = "access rules";

    /** Lets all members ask this server. */
    public void serve(AccessZnodes znodes, Predicate<List<Id>> isAdministrator) {
        members.serve(
                NAME,
                request -> {
                    String path = request.text("path");
                    if (!path.equals(AccessZnodes.APPLIES_RULES)
                            && !isAdministrator.test(request.identities())) {
                        throw new ApiException(
                                403, "NOT_ADMINISTRATOR", "you are not an administrator there");
                    }
                    return znodes.ownReport(path);
                });
    }

    @Override
    public long ownId() {
        return members.ownId();
    }

    @Override
    public Object ask(long sid, String report, List<Id> identities) throws IOException {
        JsonObject request =
                new JsonObject().put("path", report).put("identities", ApiRequest.json(identities));
        try {
            return members.ask(sid, NAME, request, ReportSource.ANSWER_SECONDS * 1000);
        } catch (ApiException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
