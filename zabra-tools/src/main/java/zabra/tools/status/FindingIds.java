package zabra.tools.status;

import java.util.Set;
import java.util.stream.Stream;
import zabra.server.capacity.CapacityKind;

/** The ids of the problems that {@code zabra status} can report. docs/status.md explains them. */
public final class FindingIds {
    private static final Set<String> FIXED =
            Set.of(
                    "access-ignored",
                    "access-unreadable",
                    "administrator-none",
                    "backup-none",
                    "backup-old",
                    "backup-store-unknown",
                    "backup-unknown",
                    "backup-unrestorable",
                    "disk-unguarded",
                    "ensemble-at-risk",
                    "ensemble-down",
                    "ensemble-failover",
                    "ensemble-failover-unknown",
                    "ensemble-fragile",
                    "ensemble-leaders",
                    "ensemble-link",
                    "ensemble-members-differ",
                    "ensemble-members-unknown",
                    "ensemble-memory",
                    "ensemble-no-quorum",
                    "ensemble-quorum-unknown",
                    "ensemble-settings",
                    "ensemble-stalled",
                    "ensemble-versions",
                    "ensemble-zone",
                    "ensemble-zone-unknown",
                    "join-open",
                    "purge-off",
                    "reconfig-off",
                    "restart-differs",
                    "restart-fails",
                    "restart-unknown",
                    "saved-copy",
                    "server-alone",
                    "server-damaged",
                    "server-details-unknown",
                    "server-digest",
                    "server-disk-fails",
                    "server-disk-slow",
                    "server-down",
                    "server-lags",
                    "server-log-lost",
                    "server-log-missing",
                    "server-memory-full",
                    "server-no-member",
                    "server-not-serving",
                    "server-outside",
                    "server-unasked",
                    "sync-off",
                    "tls-off",
                    "tree-open");

    private FindingIds() {}

    public static boolean isKnown(String id) {
        return FIXED.contains(id)
                || Stream.of(CapacityKind.values()).anyMatch(kind -> kind.findingId().equals(id));
    }
}
