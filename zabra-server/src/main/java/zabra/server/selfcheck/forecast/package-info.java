/** Collects one server's evidence that the next failover and the next restart would succeed. */
@NullMarked
package zabra.server.selfcheck.forecast;

import org.jspecify.annotations.NullMarked;
