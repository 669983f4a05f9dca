/** What a server starts in order to serve: its ports, and its membership of an ensemble. */
@NullMarked
package zabra.server.serving;

import org.jspecify.annotations.NullMarked;
