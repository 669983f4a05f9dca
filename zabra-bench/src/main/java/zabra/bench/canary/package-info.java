/**
 * The canary: an ordinary client that checks the guarantees of an ensemble. {@code Checker} is
 * pure. {@code Canary} gets its clock, thread and clients from a {@code Host}, so the simulator
 * runs the same code as the command.
 *
 * <p>This package has its own terms. The glossary gives <i>place</i>, <i>turn</i> and
 * <i>history</i> other meanings, which do not apply here.
 *
 * <ul>
 *   <li>A <b>place</b> is a row of the summary, for which the canary counts writes and outages: one
 *       server, the application, or the whole ensemble.
 *   <li>A <b>seat</b> is one session with its state. The seat of a server connects only to that
 *       server, and the seat of the application moves between the servers. A <b>visitor</b> is a
 *       seat without a place: it takes a ticket and leaves.
 *   <li>A <b>ticket</b> is an ephemeral, sequential znode. The oldest ticket holds the lock.
 *   <li>A <b>probe</b> is one request, and a <b>round</b> is the probes that a seat sends at once.
 *   <li>A <b>look</b> is the first round on a new connection. It reads the canary's znode and
 *       changes nothing, because a write could hide a loss.
 *   <li>A <b>beat</b> is a single write. Beats go out at a steady rate, and so show the outages.
 *   <li>A <b>turn</b> is a seat's chance to send a round. The number of the turn chooses the checks
 *       in that round.
 *   <li>The <b>history</b> is the counts and findings of all runs. The state file stores it.
 *   <li>A <b>gap</b> is something that the canary could not check.
 * </ul>
 */
@NullMarked
package zabra.bench.canary;

import org.jspecify.annotations.NullMarked;
