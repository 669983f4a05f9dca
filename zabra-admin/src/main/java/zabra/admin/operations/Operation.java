package zabra.admin.operations;

import java.util.Set;

/**
 * The declaration of an administrative operation. {@link Operations} has all declarations.
 *
 * @param path below {@code /zookeeper/zabra}, without the arguments
 * @param meaning Markdown for the reference
 */
public record Operation<A, R extends Record>(
        String path,
        Arguments<A> arguments,
        Class<R> reply,
        Right right,
        Effect effect,
        String meaning,
        Set<Trait> traits) {

    /** What sets an operation apart. */
    public enum Trait {
        NEEDS_QUORUM,
        /** The operation waits for a new connection to another member. */
        CONNECTS,
        /** The operation waits for such operations of other members. */
        ASKS_MEMBERS,

        /**
         * The reply shows the tree or the sessions, which are old on a server without a quorum.
         * Only the server's user gets such a reply, and that user's commands say so.
         */
        SHOWS_SHARED_STATE,

        /** A client deletes the path, instead of reading it. */
        BY_DELETE,

        /** The operation may take much memory or time, so only one such operation runs at once. */
        HEAVY,

        /** The arguments name a session or a znode that may not exist. */
        MAY_FIND_NOTHING
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public Call<R> with(A values) {
        return new Call<>(this, arguments.writer().apply(values));
    }

    /** The call of an operation that has no arguments. */
    public Call<R> call() {
        return new Call<>(this, "");
    }

    @Override
    public String toString() {
        return (has(Trait.BY_DELETE) ? "delete " : "") + path;
    }
}
