package zabra.server.console;

import java.io.IOException;
import java.util.function.Predicate;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;
import zabra.server.access.AccessSurvey;
import zabra.server.access.AccessZnodes;

/** Shows what {@code zabra access} shows, with the same code. Thread-safe. */
record AccessApi(AccessZnodes znodes, Predicate<UserSession> administrators) {
    /** One at a time, because the records of all members are then in the heap. */
    synchronized Object overview(UserSession user, ApiRequest request) throws ApiException {
        if (!administrators.test(user)) {
            throw LoadApi.notAdministrator(user);
        }
        AccessSurvey.Source source =
                path -> JsonReader.read(znodes.answer(path, user.identities()));
        try {
            return JsonRecords.write(new AccessSurvey(source).overview());
        } catch (IOException e) {
            throw ApiException.noAnswer(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.busy();
        }
    }
}
