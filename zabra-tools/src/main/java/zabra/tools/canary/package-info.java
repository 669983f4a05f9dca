/** Runs the canary on real servers: its thread, its state file, its reports and its picture. */
@NullMarked
package zabra.tools.canary;

import org.jspecify.annotations.NullMarked;
