/**
 * A tired operator who backs up, restores, rescues and goes back, with the rules that the commands
 * use.
 *
 * <p>The operator does not read stores, and exchanges the directories in one step. So an
 * interrupted command is one that did not run. The crash points of the tools cover those steps.
 */
@NullMarked
package zabra.simulator.operator;

import org.jspecify.annotations.NullMarked;
