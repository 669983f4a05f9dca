/**
 * Counters and histograms for operators. Nothing here decides anything.
 *
 * <p>Thread: each object has one writer. Any thread may read it.
 */
package zabra.peer.stats;
