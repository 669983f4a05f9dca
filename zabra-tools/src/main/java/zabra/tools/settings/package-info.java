/** Tells a wrong setting from a failure that may pass. */
@NullMarked
package zabra.tools.settings;

import org.jspecify.annotations.NullMarked;
