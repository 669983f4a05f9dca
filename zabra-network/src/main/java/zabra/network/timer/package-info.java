/** Runs periodic tasks. */
package zabra.network.timer;
