package zabra.server.config;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Member.Endpoint;

/**
 * The StatefulSet whose replicas are the voters ({@code member.scaling=kubernetes}). Its pods are
 * called {@code NAME-0}, {@code NAME-1} and so on, and the address of each server begins with the
 * name of its pod. So the line of one server determines those of all others.
 *
 * @param name of the StatefulSet
 * @param first the number of the server in the pod {@code NAME-0}
 * @param example one of these servers
 * @param observers the observers in the configuration, which run elsewhere
 */
public record StatefulSetConfig(String name, long first, Member example, List<Member> observers) {
    public StatefulSetConfig {
        observers = List.copyOf(observers);
    }

    /**
     * The StatefulSet of this server.
     *
     * @param members the servers in the configuration
     * @return nothing if no server's address begins with the name of a pod
     */
    static Optional<StatefulSetConfig> of(IdentityConfig self, Collection<Member> members) {
        String pod = self.memberName();
        int end = pod.lastIndexOf('-');
        if (end < 1 || self.member().isEmpty()) {
            return Optional.empty();
        }
        long first = self.member().getAsLong() - Long.parseLong(pod.substring(end + 1));
        String name = pod.substring(0, end);
        List<Member> observers =
                members.stream().filter(member -> !member.isParticipant()).toList();
        return members.stream()
                .map(member -> new StatefulSetConfig(name, first, member, observers))
                .filter(set -> set.has(set.example()))
                .findFirst();
    }

    private String pod(long sid) {
        return name + "-" + (sid - first);
    }

    /** Whether that server runs in a pod of this StatefulSet. */
    public boolean has(Member member) {
        return member.sid() >= first
                && member.endpoints().stream().allMatch(at -> isOf(at.host(), pod(member.sid())));
    }

    private static boolean isOf(String host, String pod) {
        return host.equals(pod) || host.startsWith(pod + ".");
    }

    /** The server in another pod. */
    public Member member(long sid) {
        String pod = pod(example.sid());
        List<Endpoint> endpoints =
                example.endpoints().stream()
                        .map(at ->
                                new Endpoint(
                                        pod(sid) + at.host().substring(pod.length()),
                                        at.quorumPort(),
                                        at.electionPort()))
                        .toList();
        return new Member(sid, endpoints, example.role(), example.client(), example.secureClient());
    }

    /** The server id of the last pod, given the replica count. */
    public long last(int replicas) {
        return first + replicas - 1;
    }
}
