package zabra.server.access;

import java.io.IOException;
import java.util.List;
import zabra.protocol.Id;

/** Asks the {@link AccessZnodes} of a member, which may be this server. Thread-safe. */
public interface OtherMembers {
    long ownId();

    /**
     * Returns the JSON of one of its reports. That member decides whether the user may have it.
     *
     * @throws IOException with the reason why there is no report
     */
    Object ask(long sid, String report, List<Id> identities) throws IOException;
}
