package zabra.consensus.zab;

/**
 * When a learner's last replies have reached its leader, on the link and on the election
 * connection. A reply that has waited on one connection may be older than the last reply on the
 * other one. It then does not show that the learner's reports go on.
 */
final class ReportArrivals {
    /**
     * @param round the last round of pings that the leader had sent by then
     */
    private record Arrival(long millis, long round) {
        /** Its time, unless a reply to that round was certainly sent afterwards. */
        long unlessBefore(long answeredRound) {
            return answeredRound > round ? EnsembleEffects.NO_REPORT : millis;
        }
    }

    private Arrival link = new Arrival(EnsembleEffects.NO_REPORT, 0);
    private Arrival election = link;

    /**
     * Notes a reply on the link.
     *
     * @param round the last round of pings that the leader has sent
     * @return when a reply arrived that may be newer, or {@link EnsembleEffects#NO_REPORT}
     */
    long onLink(long answeredRound, long round, long nowMillis) {
        link = new Arrival(nowMillis, round);
        return election.unlessBefore(answeredRound);
    }

    /** The same for a reply on the election connection. */
    long onElection(long answeredRound, long round, long nowMillis) {
        election = new Arrival(nowMillis, round);
        return link.unlessBefore(answeredRound);
    }
}
