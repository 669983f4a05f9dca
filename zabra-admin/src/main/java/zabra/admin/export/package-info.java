/** The format of an export, which the commands and the console share. */
@NullMarked
package zabra.admin.export;

import org.jspecify.annotations.NullMarked;
