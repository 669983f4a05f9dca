/**
 * Tries every placement of a few faults in small scripts, where the seeds of a simulation only hit
 * some by chance. Each schedule is a new run of the shipped servers from their start, on one
 * thread.
 */
package zabra.simulator.search;
