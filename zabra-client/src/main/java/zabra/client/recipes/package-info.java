/**
 * Locks, a semaphore, leader election, groups, a cache and a counter. They continue after a lost
 * connection, and end with their client. A lock also ends with its session. They use the same
 * znodes as Apache Curator's recipes. All public types are thread-safe.
 *
 * <p>In the example of each recipe, {@code client} is a connected {@link zabra.client.ZabraClient}.
 */
@NullMarked
package zabra.client.recipes;

import org.jspecify.annotations.NullMarked;
