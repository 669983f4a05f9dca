/** Applies changed files to a running server. */
@NullMarked
package zabra.server.reload;

import org.jspecify.annotations.NullMarked;
