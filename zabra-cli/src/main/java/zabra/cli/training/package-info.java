/** Gives the processes of {@code zabra aot} their own name in the list of processes. */
@NullMarked
package zabra.cli.training;

import org.jspecify.annotations.NullMarked;
