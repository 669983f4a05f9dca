package zabra.admin.reports;

import java.util.List;
import java.util.Optional;

/**
 * What a reload has done on one server, or would do.
 *
 * @param file as the server has read it
 * @param errors why the server changes nothing
 * @param risks the protections that the change lowers, and the clients that it shuts out
 * @param confirmation stands for these changes. With any risk, a reload needs this text as its
 *     argument
 * @param unfinished empty, unless the server has applied the change and has not rejoined its leader
 */
public record Reload(
        long server,
        String file,
        List<KeyChange> changes,
        List<String> warnings,
        List<String> errors,
        List<String> risks,
        String confirmation,
        Optional<String> unfinished)
        implements Outcome {

    /**
     * How a member connects to the server that has asked, and what the member can receive.
     *
     * @param user the name in its login; empty without a login, and the empty string with Kerberos
     * @param problem of a new connection to both ports; empty if there was none
     * @param receivedBytesMax the longest transaction that the member receives, whatever its {@code
     *     jute.maxbuffer} says
     * @param learners the servers that follow the member
     * @param waitingAuthorities stands for the trust store in new certificate files that the member
     *     does not use yet; empty without such files
     */
    public record Proof(
            boolean tls,
            Optional<String> user,
            String problem,
            long receivedBytesMax,
            List<Long> learners,
            Optional<String> waitingAuthorities) {}

    @Override
    public boolean succeeded() {
        return errors.isEmpty();
    }
}
