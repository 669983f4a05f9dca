/** What a server measures and checks about itself, for the status and the metrics. */
@NullMarked
package zabra.server.selfcheck;

import org.jspecify.annotations.NullMarked;
