package zabra.simulator.client;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import zabra.consensus.quorum.Member;
import zabra.peer.access.StoredAccess;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.simulator.check.Permissions;
import zabra.simulator.client.Script.Request;
import zabra.simulator.world.Dice;

/**
 * The requests of an administrator: other members, other limits for tenants, and other access
 * rules.
 */
final class Administration {
    private static final List<String> TENANTS =
            List.of(
                    "path=/",
                    "path=/data",
                    "path=/tree",
                    "path=/members",
                    "identity=digest:ann",
                    "address=127.0.0.0/8");

    private static final List<String> RULE_PATHS =
            List.of(
                    "/tree",
                    "/tree",
                    "/tree/a",
                    "/tree/a/b",
                    "/tree/b",
                    "/data",
                    "/data/1",
                    "/members",
                    "/queue");

    private static final List<String> RULE_CLIENTS =
            Stream.concat(
                            Stream.of("ip:127.0.0.0/8", "ip:127.0.0.0/8", "ip:10.0.0.0/8"),
                            Script.LOGINS.stream()
                                    .map(login -> "digest:" + Permissions.digest(login).id()))
                    .toList();

    private static final List<String> RULE_PERMISSIONS =
            List.of("all", "read", "read", "create", "read write", "create delete", "write admin");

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
        return store(LimitText.PATH, text.toString());
    }

    private static List<Request> store(String path, String text) {
        byte[] data = text.getBytes(StandardCharsets.UTF_8);
        return List.of(
                Requests.setData(path, data, Requests.ANY_VERSION),
                Requests.create(OpCode.CREATE, path, data, Acl.OPEN, 0));
    }

    /** One of the two succeeds. */
    static List<Request> changeRules(Dice dice) {
        StoredAccess stored =
                new StoredAccess(
                        dice.between(0, 1),
                        dice.oneIn(2) ? Optional.of(rules(dice)) : Optional.empty(),
                        Optional.empty(),
                        dice.oneIn(4) ? Optional.of(rules(dice)) : Optional.empty());
        return store(
                StoredAccess.PATH,
                (dice.oneIn(2) ? stored.trying(rules(dice), dice.between(1L, 2_000L)) : stored)
                        .text());
    }

    private static String rules(Dice dice) {
        StringJoiner text = new StringJoiner("\n");
        for (int left = dice.between(1, 3); left > 0; left--) {
            text.add("protect " + dice.pick(RULE_PATHS));
        }
        for (int block = dice.between(0, 3); block > 0; block--) {
            text.add("[block" + block + "]").add("client " + dice.pick(RULE_CLIENTS));
            for (int left = dice.between(1, 3); left > 0; left--) {
                text.add(
                        (dice.oneIn(4) ? "znode " : "subtree ")
                                + dice.pick(RULE_PATHS)
                                + " "
                                + dice.pick(RULE_PERMISSIONS));
            }
        }
        return text.toString();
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
