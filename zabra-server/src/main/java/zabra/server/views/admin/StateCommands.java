package zabra.server.views.admin;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import zabra.network.http.HttpCall;
import zabra.protocol.Zxid;
import zabra.server.config.AdminConfig;
import zabra.server.data.AclSearch;
import zabra.server.data.AdminSnapshots;
import zabra.server.run.Loggers;

/** Runs the admin commands {@code snapshot} and {@code restore}. */
final class StateCommands {
    private static final Logger LOG = Loggers.of(StateCommands.class);

    private static final int OK = 200;
    private static final int WRONG_METHOD = 405;
    private static final int TOO_MANY = 429;
    private static final int FAILED = 500;
    private static final int UNAVAILABLE = 503;

    private final AdminConfig config;
    private final AdminSnapshots files;
    private final Pause snapshots;
    private final Pause restores;
    private final AdminCounts counts;

    StateCommands(AdminConfig config, AdminSnapshots files, AdminCounts counts) {
        this.config = config;
        this.files = files;
        this.counts = counts;
        this.snapshots = new Pause(config.intervalMillis(), System::nanoTime);
        this.restores = new Pause(config.intervalMillis(), System::nanoTime);
    }

    /**
     * @param rights empty if no ACL limits the caller
     */
    AdminAnswer snapshot(HttpCall call, Optional<AclSearch> rights) {
        if (!config.snapshots()) {
            return AdminAnswer.error(
                    UNAVAILABLE, null, "snapshots are off: admin.snapshot.enabled=false");
        }
        if (!snapshots.begin()) {
            counts.snapshotsLimited().increment();
            return tooOften("snapshot");
        }
        try {
            AdminSnapshots.Taken taken = files.take();
            Map<String, String> headers =
                    Map.of(
                            "last_zxid", Zxid.toString(taken.zxid()),
                            "snapshot_size", Long.toString(taken.bytes()));
            boolean streaming = !"false".equals(call.parameters().get("streaming"));
            if (streaming && rights.isPresent()) {
                // The file decides, because the tree may have other ACLs by now.
                AdminSnapshots.visit(taken, rights.get());
                if (!rights.get().readsAll()) {
                    return AdminAccess.lacks(
                            "the permission to read its data and its password hashes");
                }
            }
            return new AdminAnswer(
                    OK,
                    Map.of(),
                    null,
                    headers,
                    streaming ? Optional.of(taken.file()) : Optional.empty());
        } catch (IOException e) {
            snapshots.undo();

            LOG.warn("The snapshot that was asked for could not be taken: {}", e.getMessage());
            return AdminAnswer.error(FAILED, e.getMessage());
        }
    }

    /**
     * @param rights empty if no ACL limits the caller
     */
    AdminAnswer restore(HttpCall call, Optional<AclSearch> rights) {
        if (!config.restores()) {
            return AdminAnswer.error(
                    UNAVAILABLE, null, "restoring is off: admin.restore.enabled=false");
        }
        if (!call.isPost()) {
            return AdminAnswer.error(
                    WRONG_METHOD, "restore takes POST, with a snapshot as the request's body");
        }
        if (!restores.begin()) {
            counts.restoresLimited().increment();
            return tooOften("restore");
        }
        try {
            if (rights.isPresent()) {
                files.visitTree(rights.get());
                if (!rights.get().changesAll()) {
                    restores.undo();
                    return AdminAccess.lacks("every permission");
                }
            }
            long start = System.nanoTime();
            long zxid = files.restore(call.body());
            long nanos = System.nanoTime() - start;
            counts.restores().add(nanos);
            LOG.warn(
                    "Restored the state of {} by the admin server's command, in {} ms; what was"
                            + " there before is gone",
                    Zxid.toString(zxid),
                    nanos / 1_000_000);
            return AdminAnswer.of(Map.of("last_zxid", zxid));
        } catch (IOException e) {
            restores.undo();
            counts.restoreErrors().increment();
            LOG.warn("Nothing was restored: {}", e.getMessage());
            return AdminAnswer.error(FAILED, e.getMessage());
        }
    }

    private AdminAnswer tooOften(String what) {
        return AdminAnswer.error(
                TOO_MANY,
                null,
                "one "
                        + what
                        + " in "
                        + config.intervalMillis()
                        + " ms is allowed; admin.rateLimiterIntervalInMS changes that");
    }
}
