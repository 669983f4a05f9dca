package zabra.server.console;

import java.io.IOException;
import zabra.admin.operations.AdminException;
import zabra.admin.survey.AccessSurvey;
import zabra.json.JsonRecords;
import zabra.server.administration.control.Dispatcher;

/** Shows what {@code zabra access} shows, with the same code. Thread-safe. */
record AccessApi(Dispatcher dispatcher) {

    /** One at a time, because the records of all members are then in the heap. */
    synchronized Object overview(UserSession user, ApiRequest request) throws ApiException {
        try {
            return JsonRecords.write(
                    new AccessSurvey(dispatcher.membersFor(user.caller())).overview());
        } catch (IOException e) {
            throw e instanceof AdminException known && known.isRefusal()
                    ? LoadApi.notAdministrator(user)
                    : ApiException.noAnswer(e.getMessage());
        }
    }
}
