/** The commands with which a script holds a lock or waits for changes. */
@NullMarked
package zabra.cli.script;

import org.jspecify.annotations.NullMarked;
