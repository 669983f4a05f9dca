package zabra.server.console;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.ServerConfig;
import zabra.server.reports.Survey;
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
    private static final Set<String> VOTING_MODES = Set.of("leader", "follower");

    /** What every view shows about this server. */
    JsonObject server(UserSession user) {
        return new JsonObject()
                .put("id", status.serverId())
                .put("cluster", config.identity().cluster())
                .put("version", ServerVersion.CURRENT.version())
                .put("mode", probes.own().mode())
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
        Map<Long, MemberProbes.State> states = probes.ask(membership.members()).join();
        Map<Long, LearnerStatus> learners = new HashMap<>();
        quorum.learners().stream()
                .filter(LearnerStatus::serving)
                .forEach(learner -> learners.put(learner.sid(), learner));
        boolean hasQuorum = status.isServing() && !status.isReadOnly();
        long leader = hasQuorum ? quorum.leaderId() : -1;
        long leaderZxid = states.getOrDefault(leader, MemberProbes.State.SILENT).zxid();
        Set<Long> voting = new TreeSet<>();
        List<JsonObject> members = new ArrayList<>();
        for (Member member : membership.members().values()) {
            MemberProbes.State state = states.get(member.sid());
            LearnerStatus learner = learners.get(member.sid());
            String mode = member.sid() == leader ? "leader" : mode(state, learner, quorum.leads());
            if (VOTING_MODES.contains(mode) && membership.isVoter(member.sid())) {
                voting.add(member.sid());
            }
            members.add(
                    json(member, state)
                            .put("mode", mode)
                            .put("voter", membership.isVoter(member.sid()))
                            .put("lag", lag(state, leaderZxid)));
        }
        boolean survives =
                !voting.isEmpty() && Survey.needed(membership.quorums(), voting).isEmpty();
        return new JsonObject()
                .put("leader", leader < 0 ? null : leader)
                .put("whyIdle", hasQuorum ? "" : status.whyIdle())
                .put("survivesFailure", survives)
                .put("members", members);
    }

    /** A leader knows who follows it. Other servers only know what the member has answered. */
    private static String mode(MemberProbes.State state, LearnerStatus learner, boolean leads) {
        if (learner != null) {
            return learner.observer() ? "observer" : "follower";
        }
        return leads && !state.equals(MemberProbes.State.SILENT)
                ? MemberProbes.State.LOOKING.mode()
                : state.mode();
    }

    /**
     * The transactions that the leader has applied and the member has not; null if that is unknown.
     */
    private static Long lag(MemberProbes.State state, long leaderZxid) {
        return state.zxid() < 0 || leaderZxid < 0 ? null : Survey.behind(state.zxid(), leaderZxid);
    }

    private JsonObject json(Member member, MemberProbes.State state) {
        JsonObject json =
                new JsonObject()
                        .put("id", member.sid())
                        .put(
                                "address",
                                probes.address(member)
                                        .map(PeerAddress::toString)
                                        .orElse(member.endpoints().getFirst().host()));
        return state.zxid() < 0
                ? json
                : json.put(
                        "report",
                        new JsonObject()
                                .put("zxid", Zxid.toString(state.zxid()))
                                .put("connections", state.connections())
                                .put("requests", state.requests())
                                .put("millis", state.millis()));
    }
}
