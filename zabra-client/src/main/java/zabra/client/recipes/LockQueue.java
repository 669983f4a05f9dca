package zabra.client.recipes;

import zabra.client.Reply;

/** The queue of a lock, an election or a semaphore. Thread-safe. */
interface LockQueue {
    /**
     * Requests a grant. The result fails with {@code OPERATIONTIMEOUT} at the deadline.
     *
     * @param deadlineMillis a time of the driver
     * @param blocking whether the result may complete in a task of the driver
     */
    Reply<Grant> enter(long deadlineMillis, boolean blocking);

    /** Withdraws a request, or releases its grant. */
    static void discard(Reply<Grant> request) {
        if (!request.cancel(false)) {
            request.thenAccept(Grant::close);
        }
    }

    /** Passes the outcome of a request on, and releases a grant that comes too late. */
    static void forward(Reply<Grant> request, Reply<Grant> result) {
        request.whenComplete((grant, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (!result.complete(grant)
                    && (result.isCompletedExceptionally() || !grant.equals(result.getNow(grant)))) {
                grant.close();
            }
        });
    }
}
