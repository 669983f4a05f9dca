/** What the commands and the console share when they search the transaction log. */
@NullMarked
package zabra.server.data.history;

import org.jspecify.annotations.NullMarked;
