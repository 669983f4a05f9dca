/** Runs periodic tasks, and the timeouts of connections. */
package zabra.network.timer;
