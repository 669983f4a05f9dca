package zabra.peer.access;

import java.util.Arrays;
import java.util.List;
import zabra.protocol.Acl;

/**
 * What a request asks of the rules at one path. A set of needs is an int of their {@link #bit}s.
 */
public enum Need {
    /** An exists or a sync. Any permission allows these, also a permission further down. */
    STAT("exists", Acl.READ, Acl.ALL, Acl.ALL, false),
    /** A watch, and its events. They show no more than the stat. */
    WATCH("watch", Acl.READ, Acl.READ, Acl.ALL, false),
    READ("read", Acl.READ, Acl.READ, 0, false),
    READ_ACL("read-acl", Acl.READ, Acl.READ | Acl.ADMIN, 0, false),
    WRITE("write", Acl.WRITE, Acl.WRITE, 0, false),
    /** The create of an empty, lasting znode. Libraries make the parents of a path in this way. */
    CREATE_EMPTY("create-empty", Acl.CREATE, Acl.CREATE, Acl.CREATE, false),
    CREATE("create", Acl.CREATE, Acl.CREATE, 0, false),
    CREATE_EPHEMERAL("create-ephemeral", Acl.CREATE, Acl.CREATE, 0, false),
    DELETE("delete", Acl.DELETE, Acl.DELETE, 0, false),
    SET_ACL("admin", Acl.ADMIN, Acl.ADMIN, 0, false),
    /** The path is the parent, because the server chooses the name. */
    CREATE_SEQUENTIAL("create-sequential", Acl.CREATE, Acl.CREATE, 0, true),
    /** A recursive watch, or a count of descendants. */
    READ_SUBTREE("read-subtree", Acl.READ, Acl.READ, 0, true),
    DELETE_SUBTREE("delete-subtree", Acl.DELETE, Acl.DELETE, 0, true);

    private final String word;
    private final int permission;
    private final int grantedBy;
    private final int grantedFromBelowBy;
    private final boolean reachesBelow;

    Need(String word, int permission, int grantedBy, int grantedFromBelowBy, boolean reachesBelow) {
        this.word = word;
        this.permission = permission;
        this.grantedBy = grantedBy;
        this.grantedFromBelowBy = grantedFromBelowBy;
        this.reachesBelow = reachesBelow;
    }

    @SuppressWarnings("EnumOrdinal") // The bits are never stored or sent.
    public int bit() {
        return 1 << ordinal();
    }

    /** Its name in reports and in the stored record. */
    public String word() {
        return word;
    }

    /** The permission that a rule must give for this need. */
    public int permission() {
        return permission;
    }

    /** Whether it concerns znodes below its path, so that only a rule for a subtree allows it. */
    public boolean reachesBelow() {
        return reachesBelow;
    }

    /** What these permissions allow in a subtree, or on a single znode. */
    static int allowedBy(int permissions, boolean subtree) {
        int needs = 0;
        for (Need need : values()) {
            if ((need.grantedBy & permissions) != 0 && (subtree || !need.reachesBelow)) {
                needs |= need.bit();
            }
        }
        return needs;
    }

    /** What these permissions allow on the ancestors of their path. */
    public static int allowedAbove(int permissions) {
        int needs = 0;
        for (Need need : values()) {
            needs |= (need.grantedFromBelowBy & permissions) != 0 ? need.bit() : 0;
        }
        return needs;
    }

    public static List<Need> in(int needs) {
        return Arrays.stream(values()).filter(need -> (needs & need.bit()) != 0).toList();
    }

    public static List<String> words(int needs) {
        return in(needs).stream().map(Need::word).toList();
    }

    /** The set with these names. Unknown names are left out. */
    public static int of(List<String> words) {
        return Arrays.stream(values())
                .filter(need -> words.contains(need.word))
                .mapToInt(Need::bit)
                .sum();
    }

    /** The permissions that allow all of these needs. */
    public static int permissions(int needs) {
        return in(needs).stream().mapToInt(Need::permission).reduce(0, (some, more) -> some | more);
    }
}
