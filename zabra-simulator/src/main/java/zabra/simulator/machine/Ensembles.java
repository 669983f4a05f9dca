package zabra.simulator.machine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipText;
import zabra.simulator.world.Dice;

/** Draws ensembles: most decide by majority, some have observers, some weights in groups. */
public final class Ensembles {
    public static final int QUORUM_PORT = 2888;
    public static final int ELECTION_PORT = 3888;

    private Ensembles() {}

    /** An ensemble of {@code servers}, numbered from 1. */
    public static Membership draw(int servers, Dice dice) {
        int observers = servers > 3 && dice.oneIn(3) ? dice.between(1, servers - 3) : 0;
        Map<String, String> lines = new LinkedHashMap<>();
        List<Integer> voters = new ArrayList<>();
        for (int sid = 1; sid <= servers; sid++) {
            boolean observes = sid > servers - observers;
            lines.put("server." + sid, address(sid) + (observes ? ":observer" : ":participant"));
            if (!observes) {
                voters.add(sid);
            }
        }
        if (voters.size() >= 3 && dice.oneIn(5)) {
            groups(lines, voters, dice);
        }
        return MembershipText.of(lines);
    }

    private static String address(long sid) {
        return "s" + sid + ":" + QUORUM_PORT + ":" + ELECTION_PORT;
    }

    public static String quorumPort(Machine server) {
        return server.self().endpoints().getFirst().quorumAddress().toString();
    }

    public static String electionPort(Machine server) {
        return server.self().endpoints().getFirst().electionAddress().toString();
    }

    /** Its quorum port or its election port. */
    public static String anyPort(Machine server, Dice dice) {
        return dice.oneIn(3) ? electionPort(server) : quorumPort(server);
    }

    public static List<Machine> without(List<Machine> some, Machine one) {
        return some.stream().filter(each -> each != one).toList();
    }

    /** Some of these running servers that are a quorum; mostly no more than needed. */
    public static List<Machine> someQuorum(List<Machine> machines, Dice dice) {
        List<Machine> quorum = machines;
        for (int i = 0; i < machines.size(); i++) {
            List<Machine> smaller = without(quorum, dice.pick(quorum));
            quorum = Machine.areQuorum(smaller) ? smaller : quorum;
        }
        return quorum;
    }

    /** A server that may be added to an ensemble. */
    public static Member candidate(long sid) {
        return Member.parse(sid, address(sid) + ":participant;s" + sid + ":2181");
    }

    public static Member observer(long sid) {
        return Member.parse(sid, address(sid) + ":observer;s" + sid + ":2181");
    }

    /** What a server that wants to join has in its configuration: the members, and itself. */
    public static Membership with(Membership membership, Member joiner) {
        List<Member> members = new ArrayList<>(membership.members().values());
        members.add(joiner);
        return Membership.majority(0, members);
    }

    /** Every voter in one of up to three groups, with a weight up to 2; some have none. */
    private static void groups(Map<String, String> lines, List<Integer> voters, Dice dice) {
        int count = dice.between(1, 3);
        List<List<String>> groups = new ArrayList<>();
        for (int group = 0; group < count; group++) {
            groups.add(new ArrayList<>());
        }
        for (int voter : voters) {
            groups.get(voter % count).add(Integer.toString(voter));
        }
        for (int group = 0; group < count; group++) {
            lines.put("group." + (group + 1), String.join(":", groups.get(group)));
        }
        for (int voter : voters) {
            // A group in which nobody has weight would not count; its first keeps some.
            int least = voter <= count ? 1 : dice.between(0, 1);
            lines.put("weight." + voter, Integer.toString(dice.between(least, 2)));
        }
    }
}
