package zabra.server.selfcheck.checklist;

import java.util.Optional;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.peer.connection.CrowdRecord;
import zabra.peer.connection.LongReplyQueue;
import zabra.protocol.text.DurationText;

/** Tells the operator that long replies have waited. */
final class ReadCrowd {
    /**
     * A warning needs more than a tenth of the clients to leave, because some leave for reasons of
     * their own.
     */
    private static final int LEFT_DIVISOR = 10;

    private ReadCrowd() {}

    static Optional<Finding> finding(LongReplyQueue queue) {
        return queue.crowds().last().map(crowd -> finding(crowd, queue.size()));
    }

    static Finding finding(CrowdRecord.Crowd crowd, int waiting) {
        Finding found =
                FindingKind.SERVER_READ_CROWD.found(
                        "Many clients read long replies at once, so the server answers them in a queue. Reads that have waited for more than a second: %d, for at most %s. Clients that have left meanwhile: %d. Reads that wait now: %d."
                                .formatted(
                                        crowd.reads(),
                                        DurationText.words(crowd.longestMillis()),
                                        crowd.left(),
                                        waiting));
        boolean harmed = crowd.left() > 1 + (crowd.reads() + waiting) / LEFT_DIVISOR;
        return harmed ? found : found.as(Finding.Severity.OK);
    }
}
