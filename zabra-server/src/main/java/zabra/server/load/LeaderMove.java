package zabra.server.load;

import java.util.concurrent.TimeUnit;
import zabra.peer.Peer;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.server.events.MoveMessages;

/**
 * The result of an administrator's request to move the leader.
 *
 * @param succeeded whether the server leads now; in a dry run, whether it could
 * @param text one or two sentences for the administrator
 */
public record LeaderMove(boolean succeeded, String text) {
    /** Reading {@code /zookeeper/zabra/move-leader/N} moves the leader to server N. */
    public static final String MOVE = "move-leader";

    /** The same as a dry run. */
    public static final String CHECK = "check-leader";

    /** The client sends no pings meanwhile, so this is well below its session timeout. */
    private static final int TIMEOUT_SECONDS = 15;

    /** Asks the leader, and waits for the result. */
    static LeaderMove run(Peer peer, MoveLeader request) {
        if (peer.replica().member() == null) {
            return new LeaderMove(false, "This server stands alone, so there is no leader to move");
        }
        MoveAnswer answer =
                peer.replica()
                        .member()
                        .moveLeader(request)
                        .completeOnTimeout(
                                new MoveAnswer(MoveVerdict.NO_LEADER, -1),
                                TIMEOUT_SECONDS,
                                TimeUnit.SECONDS)
                        .join();
        boolean succeeded =
                answer.verdict() == MoveVerdict.LEADS || answer.verdict() == MoveVerdict.POSSIBLE;
        return new LeaderMove(succeeded, MoveMessages.text(answer));
    }
}
