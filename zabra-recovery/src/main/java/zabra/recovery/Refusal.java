package zabra.recovery;

/** Why a request changes nothing. */
public sealed interface Refusal extends Decision {
    /** The source has no transaction at that moment. */
    record EmptySource() implements Refusal {}

    record EpochTooHigh(long max) implements Refusal {}

    /**
     * @param used the newest epoch that the source or the server shows
     * @param enough an epoch that would be accepted
     */
    record EpochTooLow(long epoch, long used, long enough) implements Refusal {}

    /** The server or the source has reached the epoch of the plan. */
    record PlanOutOfDate(long used) implements Refusal {}

    /** The source gives another tree than the one that the plan has shown. */
    record OtherTree() implements Refusal {}

    /** The server has already gone back from that restore. */
    record AlreadyBack(long zxid) implements Refusal {}

    /** The server has never had the tree of that restore. */
    record NotRestored() implements Refusal {}

    /** The last restore of the server was another one. */
    record OtherRestore(long last, long asked) implements Refusal {}

    /**
     * The server has the restored tree, but no copy of its earlier data.
     *
     * @param isMember whether the server could copy the tree of other servers instead
     */
    record NoWayBack(long zxid, Reason reason, boolean isMember) implements Refusal {
        /** Why there is no copy. */
        public enum Reason {
            LEFT_OUT,
            HAD_NO_DATA,
            COPY_IS_GONE
        }
    }

    /** The server has seen too many elections since the restore. */
    record RestoreTooOld(long zxid, long epoch) implements Refusal {}
}
