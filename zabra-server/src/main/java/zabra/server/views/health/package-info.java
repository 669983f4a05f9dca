/**
 * Whether a server is started, alive and ready, for supervisors that restart it and load balancers
 * that send clients to it. A server that looks for a leader is alive but not ready, because a
 * restart would not help.
 */
package zabra.server.views.health;
