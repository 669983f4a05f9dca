package zabra.server.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.operations.Operations;
import zabra.admin.verdict.Assessment;
import zabra.admin.verdict.Findings;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.server.administration.control.Dispatcher;
import zabra.server.config.ServerConfig;
import zabra.server.selfcheck.checklist.OwnFacts;
import zabra.server.selfcheck.verdict.MemberProbes;
import zabra.server.telemetry.status.ServerStatus;
import zabra.server.telemetry.status.ServerVersion;

/**
 * Answers the calls of the view Overview. It needs no session, so it works without a quorum.
 * Thread-safe.
 */
record OverviewApi(
        ServerConfig config, ServerStatus status, Dispatcher dispatcher, MemberProbes probes) {
    /** What every view shows about this server. */
    JsonObject server(UserSession user) {
        return new JsonObject()
                .put("id", status.serverId())
                .put("cluster", config.identity().cluster())
                .put("version", ServerVersion.CURRENT.version())
                .put("mode", status.isServing() ? status.mode() : "looking")
                .put("write", config.http().console().write())
                .put("links", seesMembers(user) ? config.http().console().links() : Map.of());
    }

    JsonObject overview(UserSession user) {
        JsonObject overview = JsonRecords.write(assessment(user));
        if (status.isServing()) {
            // The status counts the root twice, as ZooKeeper does.
            overview.put(
                    "totals",
                    new JsonObject()
                            .put("znodes", status.znodeCount() - 1)
                            .put("bytes", status.dataBytes())
                            .put("sessions", status.globalSessionCount())
                            .put("ephemerals", status.ephemeralCount())
                            .put("watches", status.watchCount()));
        }
        return overview;
    }

    private boolean seesMembers(UserSession user) {
        return dispatcher.allows(user.caller(), Operations.FACTS.right());
    }

    private Assessment assessment(UserSession user) {
        if (seesMembers(user)) {
            return Assessment.of(probes.judge(), Set.of());
        }
        List<Finding> found = new ArrayList<>(OwnFacts.limits(status.capacityWarnings()));
        found.removeIf(one -> one.severity() == Severity.OK);
        if (!status.isServing() || status.isReadOnly()) {
            found.add(Findings.notServing().as(Severity.BLOCKER).about("this server"));
        }
        found.add(
                FindingKind.ENSEMBLE_MEMBERS_UNKNOWN.found(
                        "You may not see the members and their findings.",
                        "Log in with permission to read /zookeeper/config."));
        return Assessment.of(found, Set.of());
    }
}
