/** Loads the large libraries that only one command needs. */
@NullMarked
package zabra.tools.library;

import org.jspecify.annotations.NullMarked;
