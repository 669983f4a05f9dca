/** Reloads the settings of one server or of all members. */
@NullMarked
package zabra.tools.reload;

import org.jspecify.annotations.NullMarked;
