package zabra.client.recipes;

import org.jspecify.annotations.Nullable;

/** Code that runs under a lock, or as the leader. It returns a {@code T} or throws an {@code E}. */
@FunctionalInterface
public interface Work<T extends @Nullable Object, E extends Exception> {
    /**
     * Does the work. It should stop when its thread is interrupted, or the grant is no longer held.
     */
    T run(Grant grant) throws E, InterruptedException;
}
