/** The handlers of the administrative operations, and the ways to reach the handlers. */
@NullMarked
package zabra.server.administration;

import org.jspecify.annotations.NullMarked;
