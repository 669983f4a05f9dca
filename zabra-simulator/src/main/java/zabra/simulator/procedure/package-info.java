/**
 * Does what installers and orchestrators do, once with Zabra's rule for empty voters and once with
 * ZooKeeper's, and compares the results. See docs/internals/simulation.md.
 */
@NullMarked
package zabra.simulator.procedure;

import org.jspecify.annotations.NullMarked;
