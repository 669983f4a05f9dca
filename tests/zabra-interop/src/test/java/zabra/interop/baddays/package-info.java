/**
 * Does the same harm to ZooKeeper and to Zabra, and compares what their clients see. {@code
 * bench/results/bad-days.md} has the method and the table.
 */
package zabra.interop.baddays;
