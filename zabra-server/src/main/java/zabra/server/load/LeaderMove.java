package zabra.server.load;

import java.util.concurrent.TimeUnit;
import zabra.peer.Peer;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;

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
        return new LeaderMove(succeeded, text(answer));
    }

    private static String text(MoveAnswer answer) {
        String server = "server " + answer.server();
        return switch (answer.verdict()) {
            case LEADS -> "Server " + answer.server() + " leads";
            case POSSIBLE -> "Server " + answer.server() + " can take over now";
            case FAILED ->
                    "The handover has failed, and "
                            + server
                            + " leads. The logs of the servers say why";
            case NO_LEADER ->
                    "The server that was asked has no leader that answers. zabra ensemble shows who"
                            + " leads";
            case OLD_LEADER ->
                    stays(
                            server
                                    + " is ZooKeeper or an older Zabra, which cannot hand over on"
                                    + " request. Update it");
            case BUSY ->
                    stays(server + " starts, stops, hands over or changes the members. Try again");
            case SLOW_DISK ->
                    stays(
                            "the disk of "
                                    + server
                                    + " is so slow that all writes would wait for it. Stop that"
                                    + " server instead");
            case NO_VOTER ->
                    stays(server + " is no voter, or has the weight 0. Choose another one");
            case ABSENT ->
                    stays(server + " does not follow it. Start that server, or read its log");
            case JOINING -> stays(server + " still synchronizes. Try again when it serves");
            case ZOOKEEPER ->
                    stays(
                            server
                                    + " is ZooKeeper, which would disconnect its clients. Migrate"
                                    + " it first");
            case OLD_SUCCESSOR -> stays(server + " runs an older Zabra. Update it first");
            case BEHIND ->
                    stays(
                            server
                                    + " answers or logs too slowly. Check its disk and its network,"
                                    + " and try again");
        };
    }

    private static String stays(String why) {
        return "The leader stays, because " + why;
    }
}
