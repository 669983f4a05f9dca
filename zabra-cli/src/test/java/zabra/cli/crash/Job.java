package zabra.cli.crash;

import java.io.IOException;
import java.util.Set;

/** Work that changes files, and what must hold if it is interrupted. It uses the mounted disk. */
interface Job {
    /** Writes the files that the job finds. */
    void prepare() throws IOException;

    /**
     * Returns only if the job has reported success.
     *
     * @param attempt 0 for the first run
     */
    void run(int attempt) throws IOException;

    /**
     * What the program that needs the files gets from them.
     *
     * @throws IOException with its message, if it refuses them
     */
    String state() throws IOException;

    /** What else only a run that has ended must leave. */
    default String result() throws IOException {
        return "";
    }

    /** Fails if something is lost that must survive each step, such as the last copy. */
    default void checkCopies() throws IOException {}

    /** Whether {@link #state} starts a server. It would accept writes, so it must be durable. */
    default boolean startsServer() {
        return true;
    }

    /** Whether another run after a complete one changes the state again. */
    default boolean changesEachTime() {
        return false;
    }

    /** The states of a job that is meant to advance in several steps. */
    default Set<String> statesBetween() {
        return Set.of();
    }
}
