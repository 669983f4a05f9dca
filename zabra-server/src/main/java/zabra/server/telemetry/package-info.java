/** What a server records about itself: its status, its events, its audit log and its log levels. */
@NullMarked
package zabra.server.telemetry;

import org.jspecify.annotations.NullMarked;
