package zabra.server.console;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.server.config.ServerConfig;
import zabra.server.reports.EnsembleStatus;
import zabra.server.reports.MemberStatus;
import zabra.server.reports.MemberStatus.Mode;
import zabra.server.status.LearnerStatus;
import zabra.server.status.QuorumStatus;
import zabra.server.status.ServerStatus;
import zabra.server.status.ServerVersion;

/**
 * Answers the calls of the view Overview. It needs no session, so it works without a quorum.
 * Thread-safe.
 */
record OverviewApi(
        ServerConfig config,
        ServerStatus status,
        TreeBrowser browser,
        MemberProbes probes,
        ChartSamples samples) {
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
        JsonObject overview =
                new JsonObject()
                        .put("uptimeMillis", status.uptimeMillis())
                        .put("refusesGrowth", status.refusesGrowth())
                        .put("samples", samples.all());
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
        if (seesMembers(user)) {
            status.member().ifPresent(member -> overview.put("ensemble", ensemble(member)));
        }
        return overview;
    }

    private boolean seesMembers(UserSession user) {
        return browser.showsMembers(user.identities());
    }

    private JsonObject ensemble(QuorumStatus quorum) {
        Membership membership = quorum.membership();
        List<MemberStatus> answers = probes.ask(membership.members()).join();
        boolean hasQuorum = status.isServing() && !status.isReadOnly();
        long leader = hasQuorum ? quorum.leaderId() : -1;
        // A leader knows who follows it. Other servers only know what a member has answered.
        Map<Long, Mode> known = new HashMap<>();
        quorum.learners().stream()
                .filter(LearnerStatus::serving)
                .forEach(one ->
                        known.put(one.sid(), one.observer() ? Mode.OBSERVING : Mode.FOLLOWING));
        known.put(leader, Mode.LEADING);
        List<MemberStatus> members = new ArrayList<>();
        long leaderZxid = -1;
        for (MemberStatus answer : answers) {
            if (answer.sid() == leader) {
                leaderZxid = answer.zxid();
            }
            if (known.containsKey(answer.sid())) {
                members.add(answer.as(known.get(answer.sid())));
            } else {
                boolean searches = quorum.leads() && answer.mode() != Mode.SILENT;
                members.add(searches ? answer.as(Mode.SEARCHING) : answer);
            }
        }
        EnsembleStatus ensemble = new EnsembleStatus(membership, members, leaderZxid, 0);
        return new JsonObject()
                .put("leader", leader < 0 ? null : leader)
                .put("whyIdle", hasQuorum ? "" : status.whyIdle())
                .put("survivesFailure", ensemble.survivesFailure())
                .put("members", members.stream().map(member -> json(member, ensemble)).toList());
    }

    private static JsonObject json(MemberStatus member, EnsembleStatus ensemble) {
        JsonObject json = new JsonObject().put("id", member.sid()).put("address", member.address());
        if (member.zxid() >= 0) {
            json.put(
                    "report",
                    new JsonObject()
                            .put("zxid", Zxid.toString(member.zxid()))
                            .put("connections", member.counters().connections())
                            .put("requests", member.counters().requests())
                            .put("millis", member.counters().millis()));
        }
        return json.put("mode", member.role())
                .put("voter", ensemble.membership().isVoter(member.sid()))
                .put("lag", ensemble.behind(member).orElse(null));
    }
}
