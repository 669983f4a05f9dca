/**
 * Runs a session on the JDK's sockets and threads. It has no rules of the protocol. This package is
 * internal.
 */
@NullMarked
package zabra.client.socket;

import org.jspecify.annotations.NullMarked;
