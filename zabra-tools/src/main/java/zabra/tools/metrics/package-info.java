/** The port on which a command that runs for long serves its metrics. */
@NullMarked
package zabra.tools.metrics;

import org.jspecify.annotations.NullMarked;
