package zabra.peer.connection;

import java.util.List;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.RequestLimits;
import zabra.peer.port.Transport;

/**
 * Decides when the input of a connection is processed, and its socket is read. The owner of a
 * {@link WaitReason} begins it in {@link Waits}, and calls {@link #pause}. The pause lasts until
 * those reasons have ended, and the requests, memory and output that this class measures are within
 * their limits. Lane thread only, except for the two questions of operators.
 */
public final class FlowControl {
    private enum Input {
        PROCESSED,
        /** The socket is read, but its frames wait. */
        COLLECTED,
        UNREAD
    }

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
    private final Waits waits;
    private Input mode = Input.PROCESSED;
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
            Waits waits,
            Runnable granted) {
        this.memory = lane.memory;
        this.input = input;
        this.output = output;
        this.requestRoom = memory.allRequests.new Claim(granted);
        this.replyRoom = memory.allReplies.new Claim(granted);
        this.lane = lane;
        this.transport = transport;
        this.options = options;
        this.waits = waits;
    }

    /** Requests in flight. Any thread may ask; the number may be slightly old. */
    public int inFlight() {
        return inFlight;
    }

    /**
     * Whether the frames of the client wait at present. Any thread may ask; the answer may be
     * slightly old.
     */
    public boolean isPaused() {
        return mode != Input.PROCESSED;
    }

    boolean isReading() {
        return mode != Input.UNREAD;
    }

    /** Whether the server delays a request, so that a silent client may still be alive. */
    boolean isDelayed() {
        return isReading() ? waits.letsPingsPass() : waits.delaysRequest() || inFlight > 0;
    }

    /** Pauses until no request is in flight. At least one must be. */
    void awaitReplies() {
        waits.begin(WaitReason.EARLIER_REQUESTS);
        pause();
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

    boolean awaitsMemory() {
        return hasClaims && (requestRoom.isWaiting() || replyRoom.isWaiting());
    }

    /** Whether room is reserved for a request that is not processed yet. */
    boolean isReceiving() {
        return hasClaims && requestRoom.isHeld();
    }

    /** How long the client has sent nothing while its socket was read. */
    long silentMillis() {
        return isPaused() ? 0 : lane.nowMillis() - receivedMillis;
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
        if (inFlight == 0) {
            waits.end(WaitReason.EARLIER_REQUESTS);
        }
        return isPausedWithFewInFlight();
    }

    /** Half of the limit, so that the socket is not switched on and off for every request. */
    private boolean isPausedWithFewInFlight() {
        return isPaused() && inFlight <= options.outstandingPerConnectionMax() / 2;
    }

    /** Whether the reasons for a pause are gone. */
    boolean mayResume() {
        return isPausedWithFewInFlight() && !mustWait();
    }

    void pauseIfOverLimit() {
        if (!isPaused() && measuredReasons() == WaitReason.UNREAD_OUTPUT.bit()) {
            // The server reads on, so that it knows whether the client still sends.
            pauseBriefly();
        }
        if (isPaused() ? !input.hasRoom(waits.letsPingsPass()) : mustWait()) {
            pause();
        }
    }

    /** Ends the pause, unless there is still a reason for it. */
    boolean tryResume() {
        if (!isPaused() || mustWait()) {
            return false;
        }
        mode = Input.PROCESSED;
        return true;
    }

    /** Without a reason that stops the input, the pause ends in the lane's next pass. */
    void pause() {
        mode = Input.UNREAD;
        transport.setReading(false);
    }

    /**
     * Pauses, but reads on to find the client's pings. Releases the memory that was reserved for
     * the reply, because the pause may be long.
     */
    void pauseForLong() {
        replyRoom.release();
        mode = Input.COLLECTED;
    }

    /** Whether the pings behind a waiting request may be answered now. */
    boolean answersPings() {
        return waits.letsPingsPass() && output.bytes() <= memory.outputBytesMax();
    }

    /** Pauses, but reads on while little input waits. That saves two system calls. */
    void pauseBriefly() {
        mode = Input.COLLECTED;
    }

    private boolean mustWait() {
        return waits.stopsInput() || measuredReasons() != 0;
    }

    /** These reasons change with the load of other connections, so they are never stored. */
    private int measuredReasons() {
        int outputMax = memory.outputBytesMax();
        int reasons = 0;
        if (inFlight >= options.outstandingPerConnectionMax()
                || reserved > (long) RESERVED_FACTOR * outputMax) {
            reasons |= WaitReason.REQUESTS_IN_FLIGHT.bit();
        }
        if (inFlight > 0 && lane.isOverLimit()) {
            reasons |= WaitReason.BUSY_SERVER.bit();
        }
        if (awaitsMemory()
                || ((inFlight > 0 || output.isBlocked()) && memory.replies.isReached())) {
            reasons |= WaitReason.MEMORY.bit();
        }
        if (output.bytes() > outputMax) {
            reasons |= WaitReason.UNREAD_OUTPUT.bit();
        }
        return reasons;
    }

    /** All reasons for which the connection waits now. */
    List<WaitReason> reasons() {
        if (!isPaused()) {
            return waits.with(0);
        }
        boolean draining = !mustWait() && !isPausedWithFewInFlight();
        return waits.with(draining ? WaitReason.REQUESTS_IN_FLIGHT.bit() : measuredReasons());
    }
}
