/** What the four-letter words, the admin server, JMX and Prometheus read of one server. */
@NullMarked
package zabra.server.telemetry.status;

import org.jspecify.annotations.NullMarked;
