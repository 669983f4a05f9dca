package zabra.peer.port;

import java.util.List;
import java.util.function.Consumer;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.OpCode;

/**
 * Answers the requests of administrators for paths below {@link #PATH}, which are not in the tree.
 */
public interface AdminRequests {
    String PATH = "/zookeeper/zabra";

    /** For a peer without reports. */
    AdminRequests NONE = (_, answer) -> answer.accept(Answer.of(ErrorCode.NONODE));

    /** A getData or a delete. The path is relative to {@link #PATH}, such as {@code /limits}. */
    record Request(
            OpCode op, String path, long sessionId, List<Id> identities, String remoteAddress) {}

    /** The result, with the text of a successful getData. */
    record Answer(ErrorCode error, String text) {
        public static Answer of(ErrorCode error) {
            return new Answer(error, null);
        }
    }

    /** Called by a lane, and must not block. Any thread may give the answer, exactly once. */
    void handle(Request request, Consumer<Answer> answer);
}
