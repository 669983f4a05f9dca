/**
 * Tries every placement of a few faults in small scripts, where the seeds of a simulation only hit
 * some by chance. Each schedule is a new run of the shipped servers from their start, on one
 * thread.
 *
 * <p>Left out: pings as places for a fault, two faults before one packet, and pairs of other kinds
 * of faults than the script names. No disk is lost or damaged while another server's files are
 * damaged, or in a script that changes the members. A fault lasts to the end of the script, except
 * in the sample.
 */
package zabra.simulator.search;
