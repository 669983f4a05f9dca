/** The command {@code zabra canary}. */
@NullMarked
package zabra.cli.canary;

import org.jspecify.annotations.NullMarked;
