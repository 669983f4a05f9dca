package zabra.peer.connection;

import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.RequestLimits;
import zabra.peer.port.Transport;

/**
 * Decides when the socket of a connection is read. It is not read while its session is being
 * opened, while it has too many requests in flight, while it waits for memory or a limit, or while
 * it has too much output that is unread or still to come. Lane thread only, except for the two
 * questions of operators.
 */
public final class FlowControl {

    /** Replies that are still to come may be this many times the limit of unread ones. */
    private static final int RESERVED_FACTOR = 4;

    private final LaneState lane;
    private final LaneMemory memory;
    private final FrameInput input;
    private final ConnectionOutput output;
    private final Account.Claim requestRoom;
    private final Account.Claim replyRoom;
    private final Transport transport;
    private final RequestLimits options;
    private boolean opening;
    private boolean paused;
    private boolean suspended;
    private boolean readsOn;
    private boolean awaitsReplies;
    private boolean finishing;
    private int inFlight;
    private long bytesInFlight;
    private long receivedMillis;
    private boolean hasClaims;

    /** For each request in flight, in order: the charge for it, and the room for its reply. */
    private final IntQueue charges = new IntQueue();

    private long reserved;

    /**
     * @param granted called on any thread when memory that the connection waited for is reserved
     */
    FlowControl(
            LaneState lane,
            Transport transport,
            FrameInput input,
            ConnectionOutput output,
            RequestLimits options,
            Runnable granted) {
        this.memory = lane.memory;
        this.input = input;
        this.output = output;
        this.requestRoom = memory.allRequests.new Claim(granted);
        this.replyRoom = memory.allReplies.new Claim(granted);
        this.lane = lane;
        this.transport = transport;
        this.options = options;
    }

    /** Requests in flight. Any thread may ask; the number may be slightly old. */
    public int inFlight() {
        return inFlight;
    }

    /**
     * Whether the socket is not read at present. Any thread may ask; the answer may be slightly
     * old.
     */
    public boolean isPaused() {
        return paused;
    }

    /** The replica is opening the session: nothing is read until then. */
    void setOpening(boolean now) {
        opening = now;
        if (now) {
            pause();
        }
    }

    /** Pauses until {@link #endSuspension}. */
    void suspend() {
        suspended = true;
        pause();
    }

    /** The same, but reads on while little input waits. That saves two system calls. */
    void suspendBriefly() {
        suspended = true;
        paused = true;
        readsOn = true;
    }

    void endSuspension() {
        suspended = false;
    }

    /** Whether a request waits for the server, and the client's pings wait behind it. */
    boolean isDelayed() {
        return suspended || awaitsReplies;
    }

    boolean isReading() {
        return !paused || readsOn;
    }

    /** The same, and the server cannot see whether the client still sends. */
    boolean isDelayedUnread() {
        return isDelayed() && !readsOn;
    }

    /** Pauses until no request is in flight. */
    void awaitReplies() {
        awaitsReplies = true;
        pause();
    }

    /** The connection must end as soon as no request is in flight. */
    void finish() {
        finishing = true;
    }

    /** Whether the connection must end now. */
    boolean isFinished() {
        return finishing && !opening && inFlight == 0;
    }

    /**
     * Reserves room for the next request, or pauses until there is some. A small one needs no
     * reservation, unless there are very many.
     */
    boolean admitRequest(long cost) {
        boolean small =
                cost <= MemoryLimits.SMALL_BYTES
                        && (inFlight > 0
                                || memory.allRequests.used() <= 2 * memory.allRequests.max());
        return small || acquire(requestRoom, cost);
    }

    /** Reserves room for a reply, or pauses. */
    boolean admitReply(long bytes) {
        return bytes <= MemoryLimits.SMALL_BYTES || acquire(replyRoom, bytes);
    }

    private boolean acquire(Account.Claim claim, long bytes) {
        receivedMillis = lane.nowMillis();
        hasClaims = true;
        boolean held = claim.acquire(bytes, inFlight > 0 || input.hasLaterFrames());
        if (!held) {
            pause();
        }
        return held;
    }

    /** The admitted request is charged or answered, or the connection is closed. */
    void releaseClaims() {
        hasClaims = false;
        requestRoom.release();
        replyRoom.release();
    }

    boolean hasClaims() {
        return hasClaims;
    }

    /** Whether the connection waits for memory. */
    boolean isWaiting() {
        return hasClaims && (requestRoom.isWaiting() || replyRoom.isWaiting());
    }

    /** Whether room is reserved for a request that is not processed yet. */
    boolean isReceiving() {
        return hasClaims && requestRoom.isHeld();
    }

    /** How long the client has sent nothing while its socket was read. */
    long silentMillis() {
        return paused ? 0 : lane.nowMillis() - receivedMillis;
    }

    /** The length of all requests in flight. */
    long bytesInFlight() {
        return bytesInFlight;
    }

    /** A request was passed to the replica. */
    void submitted(int bytes, long cost, int replyBytes) {
        inFlight++;
        bytesInFlight += bytes;
        reserved += replyBytes;
        charges.add(Math.toIntExact(cost));
        charges.add(replyBytes);
        memory.requests.add(cost);
        memory.replies.add(replyBytes);
        lane.submitted(bytes);
        pauseIfOverLimit();
    }

    /**
     * The replica has finished a request.
     *
     * @return whether reading can continue soon
     */
    boolean completed(int bytes) {
        inFlight--;
        bytesInFlight -= bytes;
        memory.requests.add(-charges.remove());
        int replyBytes = charges.remove();
        reserved -= replyBytes;
        memory.replies.add(-replyBytes);
        lane.completed(bytes);
        return isPausedWithFewInFlight();
    }

    /** Half of the limit, so that the socket is not switched on and off for every request. */
    private boolean isPausedWithFewInFlight() {
        return paused && inFlight <= options.outstandingPerConnectionMax() / 2;
    }

    /** Whether the reasons for a pause are gone. */
    boolean mayResume() {
        return isPausedWithFewInFlight() && !isOverLimit();
    }

    void pauseIfOverLimit() {
        if (paused ? !input.hasRoom() : isOverLimit()) {
            pause();
        }
    }

    /** Ends the pause, unless there is still a reason for it. */
    boolean tryResume() {
        if (!paused || isOverLimit()) {
            return false;
        }
        paused = false;
        awaitsReplies = false;
        return true;
    }

    /** Without another reason, the pause ends in the lane's next pass. */
    void pause() {
        paused = true;
        readsOn = false;
        transport.setReading(false);
    }

    private boolean isOverLimit() {
        int outputMax = memory.outputBytesMax();
        return opening
                || suspended
                || (awaitsReplies && inFlight > 0)
                || isWaiting()
                || inFlight >= options.outstandingPerConnectionMax()
                || (inFlight > 0 && lane.isOverLimit())
                || output.bytes() > outputMax
                || reserved > (long) RESERVED_FACTOR * outputMax
                || ((inFlight > 0 || output.isBlocked()) && memory.replies.isReached());
    }
}
