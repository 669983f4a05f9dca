package zabra.admin.survey;

import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;

/** A way to run operations on the members, for one user. Any thread. */
public interface Route {

    /** Waits for the reply, but not much longer than {@link Call#timeoutMillis}. */
    <R extends Record> R call(long sid, Call<R> call) throws AdminException;
}
