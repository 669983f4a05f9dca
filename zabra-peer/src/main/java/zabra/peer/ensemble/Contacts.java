package zabra.peer.ensemble;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;

/** The latest state of each election connection. Any thread. */
public final class Contacts {
    private final Map<Long, String> problems = new ConcurrentHashMap<>();

    /** There is a new connection to server {@code sid}. A frozen server accepts it, too. */
    public void connected(long sid) {
        problems.put(sid, "it accepts connections, but does not answer: it may be frozen");
    }

    /** A vote of server {@code sid} has come on the open connection. */
    public void answered(long sid) {
        problems.put(sid, "");
    }

    /** There is no connection to server {@code sid}, because of {@code problem}. */
    public void disconnected(long sid, String problem) {
        problems.put(sid, problem);
    }

    /** Removes server {@code sid}. */
    public void forget(long sid) {
        problems.remove(sid);
    }

    /** One entry for each member except {@code self}, in the order of their numbers. */
    public List<Contact> of(Membership membership, long self) {
        List<Contact> contacts = new ArrayList<>();
        for (Member member : membership.members().values()) {
            if (member.sid() != self) {
                String problem = problems.get(member.sid());
                contacts.add(
                        new Contact(
                                member.sid(),
                                address(member),
                                problem != null && problem.isEmpty(),
                                problem == null ? "" : problem));
            }
        }
        return contacts;
    }

    private static String address(Member member) {
        return member.endpoints().stream()
                .map(endpoint -> endpoint.electionAddress().toString())
                .collect(Collectors.joining("|"));
    }
}
