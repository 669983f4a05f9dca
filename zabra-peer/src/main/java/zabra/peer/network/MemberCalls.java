package zabra.peer.network;

import java.util.function.Consumer;

/**
 * Short calls to the quorum ports of other members, outside of Zab. They have their own
 * connections, with the TLS and SASL of that port. Any thread.
 */
public interface MemberCalls {
    int CALL_BYTES_MAX = 256;
    int REPLY_BYTES_MAX = 4 << 20;

    /** Gets the result of a call once, on the loop. */
    interface Outcome {
        void replied(byte[] reply);

        /** The other member may still have received the call. */
        void failed(String problem);
    }

    /** Answers the calls of others. */
    interface Handler {
        /** Runs on the loop, and must not block. Any thread may give the reply, exactly once. */
        void handle(byte[] call, Consumer<byte[]> reply);
    }

    /** Sends a call at most once, to the address in the line of a member or an announced server. */
    void call(long sid, byte[] call, int timeoutMillis, Outcome outcome);

    /** Without a handler, this server closes the connection of each caller. */
    void answerWith(Handler handler);

    /** A server that is only announced can be called, but is no member. Any thread. */
    boolean isMember(long sid);
}
