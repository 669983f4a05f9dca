package zabra.server.console;

import java.io.IOException;
import zabra.admin.operations.AdminException;
import zabra.admin.review.RuleReview;
import zabra.admin.survey.AccessSurvey;
import zabra.json.JsonRecords;
import zabra.server.administration.control.Dispatcher;

/** Shows what {@code zabra access} shows, with the same code. Thread-safe. */
record AccessApi(Dispatcher dispatcher) {

    /** One at a time, because the records of all members are then in the heap. */
    synchronized Object overview(UserSession user, ApiRequest request) throws ApiException {
        try {
            AccessSurvey survey = new AccessSurvey(dispatcher.membersFor(user.caller()));
            AccessSurvey.Overview overview = survey.overview();
            return JsonRecords.write(overview).put("warnings", RuleReview.of(overview, survey));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.busy();
        } catch (IOException e) {
            throw e instanceof AdminException known && known.isRefusal()
                    ? LoadApi.notAdministrator(user)
                    : ApiException.noAnswer(e.getMessage());
        }
    }
}
