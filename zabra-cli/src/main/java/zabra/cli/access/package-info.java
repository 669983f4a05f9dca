/** The command {@code zabra access}. */
@NullMarked
package zabra.cli.access;

import org.jspecify.annotations.NullMarked;
