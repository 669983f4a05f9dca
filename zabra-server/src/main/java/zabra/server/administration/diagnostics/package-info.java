/** Collects one server's parts of a bug report. */
@NullMarked
package zabra.server.administration.diagnostics;

import org.jspecify.annotations.NullMarked;
