/** What {@code zabra lock} and {@code zabra watch} do, and how they run the user's commands. */
@NullMarked
package zabra.tools.script;

import org.jspecify.annotations.NullMarked;
