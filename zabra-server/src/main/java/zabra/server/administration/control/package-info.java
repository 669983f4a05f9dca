/**
 * Runs the administrative operations: the dispatcher, its entrances, and the relay to other
 * members.
 */
@NullMarked
package zabra.server.administration.control;

import org.jspecify.annotations.NullMarked;
