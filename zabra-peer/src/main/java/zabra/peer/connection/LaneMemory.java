package zabra.peer.connection;

import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.SharedLimit;
import zabra.peer.output.SharedPieces;

/** One lane's view of the memory budget. Lane thread only. */
final class LaneMemory {
    private static final int WRITE_BYTES = 256 << 10;
    private static final int SCARCE_WRITE_BYTES = 16 << 10;

    final MemoryBudget budget;
    final SharedPieces pieces;
    final Account allRequests;
    final Account allReplies;

    // What this lane charges. Other threads see it in steps, and at the end of each batch.
    final SharedLimit.Part input;
    final SharedLimit.Part requests;
    final SharedLimit.Part replies;
    final SharedLimit.Part events;
    final SharedLimit.Part unread;

    LaneMemory(MemoryBudget budget, SharedPieces pieces) {
        this.budget = budget;
        this.pieces = pieces;
        allRequests = budget.of(MemoryKind.REQUESTS);
        allReplies = budget.of(MemoryKind.REPLIES);
        input = budget.of(MemoryKind.INPUT).new Part();
        requests = allRequests.new Part();
        replies = allReplies.new Part();
        events = budget.of(MemoryKind.EVENTS).new Part();
        unread = budget.of(MemoryKind.UNREAD).new Part();
    }

    /** How much a socket gets at a time. If it does not accept that, it stays in direct memory. */
    int writeBytes() {
        return unread.isReached() ? SCARCE_WRITE_BYTES : WRITE_BYTES;
    }

    /** The output of a connection above which its requests are not read. */
    int outputBytesMax() {
        return allReplies.hasPlenty() ? writeBytes() : SCARCE_WRITE_BYTES;
    }

    /** Lets other threads see all charges, and passes released room on to those who wait for it. */
    void publish() {
        input.publish();
        requests.publish();
        replies.publish();
        events.publish();
        unread.publish();
        allRequests.grantWaiting();
        allReplies.grantWaiting();
    }
}
