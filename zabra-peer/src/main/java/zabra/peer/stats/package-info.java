/**
 * Counters and histograms for operators. Nothing here decides anything.
 *
 * <p>Thread: each object has one writer. Any thread may read it.
 *
 * <p>Most fields are plain. A reader must read such a field once, and must not conclude from one
 * field what another holds, because arm64 may show writes in another order.
 */
package zabra.peer.stats;
