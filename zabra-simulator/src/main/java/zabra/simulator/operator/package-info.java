/**
 * A tired operator who backs up, restores, rescues and goes back, with the rules that the commands
 * use. See docs/internals/simulation.md.
 */
@NullMarked
package zabra.simulator.operator;

import org.jspecify.annotations.NullMarked;
