/**
 * Does what installers and orchestrators do, once with Zabra's rule for empty voters and once with
 * ZooKeeper's, and compares the results.
 *
 * <p>Each step begins at the same moment in both runs, and a client writes only where both runs
 * serve. The comparison cannot find a loss that ZooKeeper's rule has, too. It uses only {@code
 * db.autocreate=true} and majorities, and has no other faults than stops and kills. Some seeds
 * still have a fault, mostly an outage while the running servers have different lists of members.
 */
@NullMarked
package zabra.simulator.procedure;

import org.jspecify.annotations.NullMarked;
