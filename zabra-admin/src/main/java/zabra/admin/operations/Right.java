package zabra.admin.operations;

/** Who may run an operation. Each member decides by its own configuration. */
public enum Right {
    ANYBODY("anybody"),

    /** It needs no login, because a backup may have none. */
    THIS_MACHINE("a program on the server's machine"),

    /** A user with the login that the server requires of all clients. */
    CLIENT("any client"),

    /** A member, an administrator, or a client that may read {@code /zookeeper/config}. */
    MONITOR("a monitor"),

    /**
     * Like {@link #ADMINISTRATOR}, but {@code local.access=false} does not keep out the user of
     * another member. That user manages the access rules of all members, and a reload needs the
     * proof of every member.
     */
    RULES_ADMINISTRATOR("an administrator, or the user of any member"),

    ADMINISTRATOR("an administrator"),

    /** The operation makes the server read files that the caller names. */
    SERVER_USER("the user of a member, with local access");

    private final String holder;

    Right(String holder) {
        this.holder = holder;
    }

    /** Who has the right, for messages and the manual. */
    public String holder() {
        return holder;
    }
}
