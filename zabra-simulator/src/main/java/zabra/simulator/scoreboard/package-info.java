/**
 * Measures what the fast failover gains and costs: the same incidents run with it and with
 * ZooKeeper's timing. See docs/internals/simulation.md.
 */
@NullMarked
package zabra.simulator.scoreboard;

import org.jspecify.annotations.NullMarked;
