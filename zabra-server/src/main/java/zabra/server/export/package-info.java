/** The format of an export, which the commands and the console share. */
@NullMarked
package zabra.server.export;

import org.jspecify.annotations.NullMarked;
