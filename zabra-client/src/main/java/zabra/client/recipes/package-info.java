/**
 * Locks, leader election, groups, a cache and a counter. They continue after a lost connection, and
 * end with the session of their client. They use the same znodes as Apache Curator's recipes. All
 * public types are thread-safe.
 */
@NullMarked
package zabra.client.recipes;

import org.jspecify.annotations.NullMarked;
