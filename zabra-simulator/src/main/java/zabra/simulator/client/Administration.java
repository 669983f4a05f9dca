package zabra.simulator.client;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;
import zabra.consensus.quorum.Member;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.simulator.client.Script.Request;
import zabra.simulator.world.Dice;

/** The requests of an administrator: other members, and other limits for tenants. */
final class Administration {
    private static final List<String> TENANTS =
            List.of(
                    "path=/",
                    "path=/data",
                    "path=/tree",
                    "path=/members",
                    "identity=digest:ann",
                    "address=127.0.0.0/8");

    private Administration() {}

    /** Some join, some leave, or others take the place of all. */
    static Request changeMembers(List<Member> candidates, Dice dice) {
        StringJoiner joining = new StringJoiner(",");
        StringJoiner leaving = new StringJoiner(",");
        boolean whole = dice.oneIn(4);
        for (Member candidate : candidates) {
            if (dice.oneIn(whole ? 2 : 4)) {
                Member.Role role = dice.oneIn(5) ? Member.Role.OBSERVER : Member.Role.PARTICIPANT;
                joining.add("server." + candidate.sid() + "=" + candidate.withRole(role));
            } else if (dice.oneIn(5)) {
                leaving.add(Long.toString(candidate.sid()));
            }
        }
        return whole
                ? Requests.reconfig(null, null, joining.toString())
                : Requests.reconfig(joining.toString(), leaving.toString(), null);
    }

    /** One of the two succeeds. */
    static List<Request> changeLimits(Dice dice) {
        StringJoiner text = new StringJoiner("\n");
        for (int left = dice.between(0, 3); left > 0; left--) {
            text.add("limit" + left + " " + limit(dice));
        }
        byte[] data = text.toString().getBytes(StandardCharsets.UTF_8);
        return List.of(
                Requests.setData(LimitText.PATH, data, Requests.ANY_VERSION),
                Requests.create(OpCode.CREATE, LimitText.PATH, data, Acl.OPEN, 0));
    }

    private static String limit(Dice dice) {
        if (dice.oneIn(12)) {
            // Without a path, this limit would end the sessions that it refuses.
            return "path=/members sessions=" + dice.between(0, 2);
        }
        String amount =
                switch (dice.between(0, 5)) {
                    case 0, 1, 2 -> "requests=" + dice.between(5, 50);
                    case 3 -> "bytes=" + dice.between(2_000, 10_000);
                    case 4 -> "watches=" + dice.between(0, 8);
                    default -> "ephemerals=" + dice.between(0, 4);
                };
        return dice.pick(TENANTS)
                + (dice.oneIn(3) ? " per=session " : " ")
                + amount
                + (dice.oneIn(8) ? " mode=report" : "");
    }
}
