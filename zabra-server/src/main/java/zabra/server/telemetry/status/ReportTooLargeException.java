package zabra.server.telemetry.status;

/** A report for operators lists more paths than the memory budget has room for. */
public final class ReportTooLargeException extends RuntimeException {
    /**
     * @param what is listed, in the plural
     */
    public ReportTooLargeException(String what) {
        super(
                "There are too many "
                        + what
                        + " to list them within the memory budget; mntr has their number");
    }
}
