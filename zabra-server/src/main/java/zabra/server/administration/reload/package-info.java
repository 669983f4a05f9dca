/** Applies changed files to a running server. */
@NullMarked
package zabra.server.administration.reload;

import org.jspecify.annotations.NullMarked;
