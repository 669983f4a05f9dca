package zabra.server.telemetry.status;

/**
 * A limit that is near. It names no path, session, directory or certificate, so anybody may see it.
 *
 * @param kind such as {@code znodeSize}
 * @param share how much of the limit is used; above 1 if it is exceeded
 * @param message one sentence
 * @param advice what to do
 * @param replicated whether all servers measure the same amount
 */
public record CapacityWarning(
        String kind, double share, String message, String advice, boolean replicated) {}
