package zabra.tools.ensemble;

import java.io.IOException;
import java.util.Optional;
import zabra.admin.survey.EnsembleStatus;
import zabra.consensus.quorum.Member;

/** Reads the status of a running ensemble, and changes its members. */
public interface EnsembleAdmin {
    /**
     * Reads the status of every server.
     *
     * @param newcomer a server that is no member yet, and is asked, too
     * @throws IOException if no server serves clients
     */
    EnsembleStatus readStatus(Optional<Member> newcomer) throws IOException, InterruptedException;

    /**
     * Whether this user may change the members. Changes nothing.
     *
     * @throws RefusedException with the reason if not
     */
    void checkAllowed() throws RefusedException, IOException, InterruptedException;

    /**
     * Changes the members.
     *
     * @throws RefusedException if the servers refuse, or if the connection is lost
     */
    void change(MembershipChange change) throws RefusedException, IOException, InterruptedException;

    /** Whether the leader has connected to the new voter. It keeps trying while it is asked. */
    boolean isReachable(MembershipChange change) throws IOException, InterruptedException;

    /** Whether this command connects by TLS. */
    boolean usesTls();
}
