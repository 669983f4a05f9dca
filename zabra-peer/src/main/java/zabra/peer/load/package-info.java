/**
 * Records who makes the load, in bounded memory. Lanes and the replica add, and any thread reads.
 */
package zabra.peer.load;
