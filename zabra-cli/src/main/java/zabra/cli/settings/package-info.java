/** The commands that change a server's settings: {@code reload} and {@code certificates}. */
@NullMarked
package zabra.cli.settings;

import org.jspecify.annotations.NullMarked;
