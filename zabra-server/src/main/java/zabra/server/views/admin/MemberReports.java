package zabra.server.views.admin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import zabra.consensus.quorum.Member;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.telemetry.status.LearnerStatus;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/** Builds the JSON fields that describe an ensemble. */
final class MemberReports {
    private final ServerStatus status;

    MemberReports(ServerStatus status) {
        this.status = status;
    }

    AdminAnswer leader() {
        QuorumStatus member = status.member().orElse(null);
        if (member == null || member.leaderId() < 0) {
            return AdminAnswer.error("server is not initialized");
        }
        Map<String, Object> all = new LinkedHashMap<>();
        Member leader = member.membership().members().get(member.leaderId());
        all.put("is_leader", member.leaderId() == status.serverId());
        all.put("leader_id", member.leaderId());
        all.put("leader_ip", leader == null ? "" : leader.endpoints().getFirst().host());
        return AdminAnswer.of(all);
    }

    Map<String, Object> observers() {
        List<LearnerStatus> observers =
                status.member().map(QuorumStatus::learners).orElse(List.of()).stream()
                        .filter(LearnerStatus::observer)
                        .toList();
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("synced_observers", observers.stream().filter(LearnerStatus::serving).count());
        all.put("observers", observers.stream().map(MemberReports::learner).toList());
        return all;
    }

    private static Map<String, Object> learner(LearnerStatus learner) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("remote_socket_address", learner.remoteAddress());
        all.put("sid", learner.sid());
        all.put("established", learner.establishedMillis());
        all.put("queued_packets", learner.traffic().queued());
        all.put("queued_packets_size", learner.traffic().queuedBytes());
        all.put("packets_received", learner.traffic().received());
        all.put("packets_sent", learner.traffic().sent());
        all.put("requests", learner.traffic().requests());
        all.put("last_zxid", learner.lastZxid());
        return all;
    }

    Map<String, Object> votingView() {
        Map<String, Object> voters = new TreeMap<>();
        status.member()
                .ifPresent(member ->
                        member.membership().members().values().stream()
                                .filter(Member::isParticipant)
                                .forEach(voter ->
                                        voters.put(Long.toString(voter.sid()), view(voter))));
        return Map.of("current_config", voters);
    }

    private static Map<String, Object> view(Member voter) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("server_addresses", addresses(voter, Member.Endpoint::quorumAddress));
        all.put("election_addresses", addresses(voter, Member.Endpoint::electionAddress));
        all.put("client_address", client(voter));
        all.put("learner_type", voter.role());
        return all;
    }

    private static List<String> addresses(
            Member member, Function<Member.Endpoint, PeerAddress> port) {
        return member.endpoints().stream().map(port).map(PeerAddress::toString).toList();
    }

    private static String client(Member member) {
        return member.client().map(PeerAddress::toString).orElse("");
    }

    Map<String, Object> zabState() {
        Map<String, Object> all = new LinkedHashMap<>();
        QuorumStatus member = status.member().orElse(null);
        if (member == null) {
            all.put("voting", false);
            all.put("zabstate", "");
            return all;
        }
        Member self = member.self();
        long zxid = status.lastZxid();
        String state = member.peerState();
        all.put("myid", status.serverId());
        all.put("is_leader", member.leaderId() == status.serverId());
        all.put("quorum_address", addressSet(self, Member.Endpoint::quorumAddress));
        all.put("election_address", addressSet(self, Member.Endpoint::electionAddress));
        all.put("client_address", client(self));
        all.put("voting", member.membership().isVoter(self.sid()));
        all.put("last_zxid", Zxid.toString(zxid));
        all.put("zab_epoch", Zxid.epoch(zxid));
        all.put("zab_counter", Zxid.counter(zxid));
        all.put("zabstate", state.substring(state.lastIndexOf(' ') + 1));
        return all;
    }

    /** All the ways in which ZooKeeper describes the same addresses. */
    private static Map<String, Object> addressSet(
            Member member, Function<Member.Endpoint, PeerAddress> port) {
        List<PeerAddress> addresses = member.endpoints().stream().map(port).toList();
        List<String> texts = addresses.stream().map(PeerAddress::toString).toList();
        List<String> wildcards = new ArrayList<>();
        addresses.forEach(address -> wildcards.add("0.0.0.0:" + address.port()));
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("empty", false);
        all.put("wildcard_addresses", wildcards);
        all.put("all_ports", addresses.stream().map(PeerAddress::port).toList());
        all.put("all_host_strings", addresses.stream().map(PeerAddress::host).toList());
        all.put("reachable_address", texts.getFirst());
        all.put("all_reachable_addresses", texts);
        all.put("all_reachable_addresses_or_all", texts);
        all.put("reachable_or_one", texts.getFirst());
        all.put("one", texts.getFirst());
        all.put("all_addresses", texts);
        return all;
    }
}
