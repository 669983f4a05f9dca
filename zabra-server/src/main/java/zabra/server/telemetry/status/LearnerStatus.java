package zabra.server.telemetry.status;

/**
 * One server that follows this one, at one moment.
 *
 * @param sid its server id; negative if unknown
 * @param observer whether it has no vote and acknowledges nothing
 * @param serving whether it is up to date and serves clients
 * @param remoteAddress as Java prints it: {@code /10.0.0.7:40112}
 * @param establishedMillis wall-clock milliseconds since the epoch
 * @param missingTxns proposals that it was sent and does not have on its disk yet
 * @param lastZxid the last transaction that it has
 */
public record LearnerStatus(
        long sid,
        boolean observer,
        boolean serving,
        String remoteAddress,
        long establishedMillis,
        long missingTxns,
        long lastZxid,
        Traffic traffic) {
    /**
     * The messages of its connection, since it connected or since a reset.
     *
     * @param queued messages that wait for its socket
     * @param requests requests of its clients that it forwarded
     */
    public record Traffic(int queued, long queuedBytes, long received, long sent, long requests) {}
}
