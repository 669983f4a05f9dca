/**
 * What a server makes durable, and when. {@link zabra.peer.durable.LogWriter} logs transactions.
 * Between them it runs the steps of a member of an ensemble, which store epochs, remove
 * transactions, and replace the history by a received state. This package also loads the tree from
 * disk, at the start and after such a step.
 *
 * <p>Invariant: a step is durable when it is reported. After a crash during a step, recovery finds
 * either the old state, or a prefix of it that the step allows, or the new state.
 *
 * <p>There are no threads here: the server's log thread or the simulator runs the writer.
 */
package zabra.peer.durable;
