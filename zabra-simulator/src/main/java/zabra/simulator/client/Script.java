package zabra.simulator.client;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;
import zabra.consensus.quorum.Member;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.simulator.check.KeeperRequestsMatchModel;
import zabra.simulator.check.ReadsAreLinearizable;
import zabra.simulator.world.Dice;

/**
 * What clients ask for: changes and reads of few znodes, so that they meet, with values that no two
 * writes have in common.
 */
final class Script {
    /** Parents that every client makes sure of and nobody deletes. */
    static final List<String> PARENTS = List.of("/data", "/queue", "/members");

    private static final int PERSISTENT = 0;
    static final int EPHEMERAL = 1;
    static final int SEQUENTIAL = 2;
    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final int ZNODES = 6;
    private static final int ANY_VERSION = -1;

    private final String client;
    private final Dice dice;

    /** The servers that it makes members; empty if the membership does not change. */
    private final List<Member> candidates;

    private long writes;

    /**
     * @param watch whether it leaves a watch
     * @param data what it writes; null where it writes nothing
     * @param body the request's record
     */
    record Request(OpCode op, String path, boolean watch, byte[] data, byte[] body) {}

    Script(String client, Dice dice, List<Member> candidates) {
        this.client = client;
        this.dice = dice;
        this.candidates = candidates;
    }

    static Request closeSession() {
        return new Request(OpCode.CLOSE_SESSION, "/", false, null, new byte[0]);
    }

    private byte[] value() {
        byte[] text = (client + "-" + writes++).getBytes(StandardCharsets.UTF_8);
        // Some fill more than a sector of a disk.
        return dice.oneIn(8) ? java.util.Arrays.copyOf(text, dice.between(100, 1500)) : text;
    }

    private String znode() {
        return "/data/" + dice.between(0, ZNODES - 1);
    }

    Request next() {
        if (!candidates.isEmpty() && dice.oneIn(40)) {
            return changeMembership();
        }
        if (dice.oneIn(5)) {
            return extension();
        }
        return switch (dice.between(0, 19)) {
            case 0, 1, 2, 3, 4 -> setData(znode());
            case 5, 6 -> create(znode(), PERSISTENT);
            case 7 -> delete(znode());
            case 8, 9 -> create("/queue/n-", SEQUENTIAL);
            case 10 -> create("/members/" + client, EPHEMERAL);
            case 11 -> create("/members/m-", EPHEMERAL_SEQUENTIAL);
            case 12 -> multi(znode(), "/queue/n-");
            case 13, 14, 15 -> read(OpCode.GET_DATA, znode());
            case 16 -> read(OpCode.EXISTS, znode());
            case 17 -> read(OpCode.GET_CHILDREN2, dice.oneIn(2) ? "/members" : "/data");
            case 18 -> sync(znode());
            default -> read(OpCode.EXISTS, "/members/" + client);
        };
    }

    /** A request of ClickHouse Keeper, or a linearizable read. */
    private Request extension() {
        String path =
                ReadsAreLinearizable.SUBTREE
                        + dice.pick(List.of("", "", "/a", "/a", "/b", "/a/a", "/a/b", "/b/a"));
        JuteWriter body = new JuteWriter().writeString(path);
        return switch (dice.between(0, 9)) {
            case 0 ->
                    new Request(
                            OpCode.CHECK_NOT_EXISTS,
                            path,
                            false,
                            null,
                            body.writeInt(ANY_VERSION).toByteArray());
            case 1 ->
                    new Request(
                            OpCode.REMOVE_RECURSIVE,
                            path,
                            false,
                            null,
                            body.writeInt(KeeperRequestsMatchModel.REMOVED_MAX).toByteArray());
            // With a watch, and with the filter 1: no ephemerals.
            case 2 ->
                    new Request(
                            OpCode.FILTERED_LIST,
                            path,
                            true,
                            null,
                            body.writeBoolean(true).writeBoolean(true).toByteArray());
            case 3, 4 -> read(OpCode.GET_DATA, path);
            default -> {
                byte[] data = value();
                yield new Request(
                        OpCode.CREATE_IF_NOT_EXISTS,
                        path,
                        false,
                        data,
                        createBody(path, data, dice.oneIn(6) ? EPHEMERAL : PERSISTENT));
            }
        };
    }

    Request createParent(String path) {
        return create(path, PERSISTENT);
    }

    Request setData(String path) {
        byte[] data = value();
        return new Request(
                OpCode.SET_DATA,
                path,
                false,
                data,
                new JuteWriter()
                        .writeString(path)
                        .writeBuffer(data)
                        .writeInt(ANY_VERSION)
                        .toByteArray());
    }

    Request create(String path, int mode) {
        byte[] data = value();
        return new Request(OpCode.CREATE2, path, false, data, createBody(path, data, mode));
    }

    private static byte[] createBody(String path, byte[] data, int mode) {
        JuteWriter out = new JuteWriter().writeString(path).writeBuffer(data);
        Acl.writeList(out, Acl.OPEN);
        return out.writeInt(mode).toByteArray();
    }

    static Request delete(String path) {
        return new Request(
                OpCode.DELETE,
                path,
                false,
                null,
                new JuteWriter().writeString(path).writeInt(ANY_VERSION).toByteArray());
    }

    Request multi(String path, String sequential) {
        JuteWriter out = new JuteWriter();
        byte[] data = value();
        new MultiHeader(OpCode.SET_DATA.code(), false, -1).write(out);
        out.writeString(path).writeBuffer(data).writeInt(ANY_VERSION);
        new MultiHeader(OpCode.CREATE2.code(), false, -1).write(out);
        byte[] create = createBody(sequential, data, SEQUENTIAL);
        out.writeBytes(create, 0, create.length);
        if (dice.oneIn(3)) {
            new MultiHeader(OpCode.CHECK.code(), false, -1).write(out);
            out.writeString(path).writeInt(dice.between(0, 20));
        }
        MultiHeader.END.write(out);
        return new Request(OpCode.MULTI, path, false, data, out.toByteArray());
    }

    /** Some join, some leave, or others take the place of all. */
    private Request changeMembership() {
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
        JuteWriter body = new JuteWriter();
        body.writeString(whole ? null : joining.toString());
        body.writeString(whole ? null : leaving.toString());
        body.writeString(whole ? joining.toString() : null);
        return new Request(
                OpCode.RECONFIG,
                "/zookeeper/config",
                false,
                null,
                body.writeLong(ANY_VERSION).toByteArray());
    }

    private Request read(OpCode op, String path) {
        boolean watch = dice.oneIn(2);
        return new Request(
                op,
                path,
                watch,
                null,
                new JuteWriter().writeString(path).writeBoolean(watch).toByteArray());
    }

    static Request sync(String path) {
        return new Request(
                OpCode.SYNC, path, false, null, new JuteWriter().writeString(path).toByteArray());
    }
}
