package zabra.simulator.client;

import static zabra.simulator.client.Requests.ANY_VERSION;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.simulator.check.Permissions;
import zabra.simulator.check.ReadsAreLinearizable;
import zabra.simulator.world.Dice;

/** What clients ask for: every kind of write and read, of few znodes, so that they meet. */
final class Script {
    /** Parents that every client makes sure of and nobody deletes. */
    static final List<String> PARENTS = List.of("/data", "/queue", "/members");

    static final List<String> LOGINS = List.of("ann:a", "bob:b");

    private static final int VALUE_BYTES_MAX = 1_500;

    private static final int PERSISTENT = 0;
    static final int EPHEMERAL = 1;
    static final int SEQUENTIAL = 2;
    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final int CONTAINER = 4;
    private static final int TTL = 5;
    private static final int TTL_SEQUENTIAL = 6;

    private static final List<String> DATA =
            List.of("/data/0", "/data/1", "/data/2", "/data/3", "/data/4", "/data/5");

    /** Znodes of all kinds come and go here, with all ACLs. */
    private static final List<String> TREE =
            List.of("", "", "/a", "/a", "/b", "/a/a", "/a/b", "/b/a").stream()
                    .map(below -> ReadsAreLinearizable.SUBTREE + below)
                    .toList();

    private static final List<String> LISTED = List.of("/members", "/data", Paths.ROOT);
    private static final List<String> PREFIXES = List.of("/", "/mem", "/members/m", "/tree/a");

    private static final Id ANN = Permissions.digest(LOGINS.getFirst());

    /** With each one, anybody can get rid of the znode. The last one is invalid. */
    private static final List<List<Acl>> ACLS =
            List.of(
                    List.of(new Acl(Acl.ALL, Permissions.ADDRESS)),
                    List.of(new Acl(Acl.ALL, ANN), new Acl(Acl.DELETE, Id.ANYONE)),
                    List.of(new Acl(Acl.ALL, ANN), new Acl(Acl.ALL - Acl.ADMIN, Id.ANYONE)),
                    List.of(new Acl(Acl.ALL, ANN), new Acl(Acl.ALL - Acl.READ, Id.ANYONE)),
                    List.of(new Acl(Acl.ALL, new Id("auth", "")), new Acl(Acl.ADMIN, Id.ANYONE)),
                    List.of());

    private final String client;
    private final String member;
    private final Dice dice;
    private long writes;
    private int valueBytesMax = VALUE_BYTES_MAX;

    /**
     * @param path for messages: the first one of the request
     * @param body the request's record
     */
    record Request(OpCode op, String path, byte[] body) {}

    Script(String client, Dice dice) {
        this.client = client;
        this.member = "/members/" + client;
        this.dice = dice;
    }

    static Request closeSession() {
        return Requests.empty(OpCode.CLOSE_SESSION);
    }

    static Request sync(String path) {
        return Requests.ofPath(OpCode.SYNC, path);
    }

    static Request delete(String path) {
        return Requests.withNumber(OpCode.DELETE, path, ANY_VERSION);
    }

    Request createParent(String path) {
        return create(path, PERSISTENT);
    }

    Request create(String path, int flags) {
        return Requests.create(OpCode.CREATE2, path, value(), Acl.OPEN, flags);
    }

    Request setData(String path) {
        return Requests.setData(path, value(), ANY_VERSION);
    }

    Request multi(String path, String sequential) {
        return Requests.multi(OpCode.MULTI, List.of(setData(path), create(sequential, SEQUENTIAL)));
    }

    /** No two writes have the same value. */
    byte[] value() {
        byte[] text = (client + "-" + writes++).getBytes(StandardCharsets.UTF_8);
        // Some fill more than a sector of a disk.
        return dice.oneIn(8) ? Arrays.copyOf(text, dice.between(100, VALUE_BYTES_MAX)) : text;
    }

    /** A few znodes get large values again and again, if this size is above the usual one. */
    void setValueBytesMax(int bytes) {
        valueBytesMax = bytes;
    }

    private Request rewrite(String path) {
        if (valueBytesMax <= VALUE_BYTES_MAX) {
            return setData(path);
        }
        byte[] text = value();
        byte[] data = new byte[dice.between(VALUE_BYTES_MAX, valueBytesMax)];
        dice.nextBytes(data);
        System.arraycopy(text, 0, data, 0, text.length);
        return Requests.setData(path, data, ANY_VERSION);
    }

    private byte[] anyValue() {
        return dice.oneIn(20) ? dice.oneIn(2) ? null : new byte[0] : value();
    }

    private int version() {
        return dice.oneIn(4) ? dice.between(0, 2) : ANY_VERSION;
    }

    private List<Acl> acl() {
        return dice.oneIn(4) ? dice.pick(ACLS) : Acl.OPEN;
    }

    private String znode() {
        return dice.pick(dice.oneIn(2) ? TREE : DATA);
    }

    private String anyPath() {
        return switch (dice.between(0, 7)) {
            case 0 -> dice.pick(LISTED);
            case 1 -> dice.oneIn(2) ? member : dice.pick(LISTED);
            default -> znode();
        };
    }

    // ---- writes

    Request write() {
        return switch (dice.between(0, 19)) {
            case 0, 1, 2 -> rewrite(dice.pick(DATA));
            case 3, 4 -> create("/queue/n-", SEQUENTIAL);
            case 5 -> create(member, EPHEMERAL);
            case 6 -> create("/members/m-", EPHEMERAL_SEQUENTIAL);
            case 7 -> multi(dice.pick(DATA), "/queue/n-");
            case 8, 9 -> several(OpCode.MULTI, this::partOfMulti);
            case 10 -> Requests.setAcl(dice.pick(TREE), acl(), version());
            default -> change();
        };
    }

    private Request several(OpCode op, Supplier<Request> part) {
        List<Request> parts = new ArrayList<>();
        for (int left = dice.oneIn(20) ? 0 : dice.between(1, 3); left > 0; left--) {
            parts.add(part.get());
        }
        return Requests.multi(op, parts);
    }

    private Request partOfMulti() {
        return dice.oneIn(6) ? Requests.withNumber(OpCode.CHECK, znode(), version()) : change();
    }

    /** A write that may also be a part of a multi. */
    private Request change() {
        return switch (dice.between(0, 14)) {
            case 0, 1, 2 -> Requests.setData(znode(), anyValue(), version());
            case 3, 4 -> create(dice.pick(DATA), PERSISTENT);
            case 5, 6 ->
                    Requests.withNumber(
                            OpCode.DELETE,
                            dice.oneIn(8) ? "/members/c" + dice.between(1, 3) : znode(),
                            version());
            case 7 -> Requests.withNumber(OpCode.CHECK_NOT_EXISTS, znode(), version());
            case 8 ->
                    Requests.withNumber(
                            OpCode.REMOVE_RECURSIVE, dice.pick(TREE), dice.between(1, 6));
            default -> createInTree(dice.pick(TREE));
        };
    }

    private Request createInTree(String path) {
        int flags = dice.oneIn(6) ? EPHEMERAL : PERSISTENT;
        return switch (dice.between(0, 7)) {
            case 0 -> Requests.create(OpCode.CREATE_CONTAINER, path, anyValue(), acl(), CONTAINER);
            case 1 -> {
                long millis = dice.between(1L, 5_000L);
                yield dice.oneIn(3)
                        ? Requests.createTtl(path + "/t-", anyValue(), TTL_SEQUENTIAL, millis)
                        : Requests.createTtl(path, anyValue(), TTL, millis);
            }
            case 2, 3 -> Requests.create(OpCode.CREATE, path, anyValue(), acl(), flags);
            case 4 -> Requests.create(OpCode.CREATE2, path, anyValue(), acl(), flags);
            default -> Requests.create(OpCode.CREATE_IF_NOT_EXISTS, path, anyValue(), acl(), flags);
        };
    }

    // ---- reads

    /**
     * @param keeperForm whether the connection has Keeper's form of multiRead
     */
    Request read(boolean keeperForm) {
        return switch (dice.between(0, 23)) {
            case 0, 1 -> sync(znode());
            case 2 -> Requests.ofPath(OpCode.GET_ACL, znode());
            case 3 ->
                    Requests.ofPath(
                            OpCode.GET_ALL_CHILDREN_NUMBER,
                            dice.oneIn(4) ? "/members" : dice.pick(TREE));
            case 4, 5 -> Requests.ofPath(OpCode.GET_EPHEMERALS, dice.pick(PREFIXES));
            case 6, 7 -> several(OpCode.MULTI_READ, () -> readZnode(keeperForm));
            case 8 ->
                    dice.oneIn(3)
                            ? Requests.empty(OpCode.WHO_AM_I)
                            : Requests.withNumber(OpCode.ADD_WATCH, anyPath(), dice.between(0, 1));
            case 9 -> Requests.withNumber(OpCode.CHECK_WATCHES, anyPath(), dice.between(1, 5));
            case 10, 11 ->
                    Requests.withNumber(OpCode.REMOVE_WATCHES, anyPath(), dice.between(1, 5));
            default -> readZnode(true);
        };
    }

    private Request readZnode(boolean anyKind) {
        String path = anyPath();
        boolean watch = dice.oneIn(2);
        return switch (dice.between(0, anyKind ? 7 : 3)) {
            case 0, 1, 2 -> Requests.read(OpCode.GET_DATA, path, watch);
            case 3 -> Requests.read(OpCode.GET_CHILDREN, path, watch);
            case 4, 5 -> Requests.read(OpCode.EXISTS, path, watch);
            case 6 -> Requests.read(OpCode.GET_CHILDREN2, path, watch);
            default -> Requests.filteredList(path, watch, dice.between(0, 2));
        };
    }
}
