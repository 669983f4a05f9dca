/**
 * An exhaustive model of the rules for voters that have lost their data.
 *
 * <p>A {@link State} has a few {@link Server}s, one write of a client, and at most one change of
 * the members and one handover. {@link Steps} lists all that can happen next, and {@link Search}
 * visits each state. The decisions come from the shipped code, through {@link Decisions}. The model
 * itself describes how epochs and histories travel.
 *
 * <p>An election only suggests a leader, so each voter with data may try to lead at any time. No
 * step restarts a server or cuts a link: a server gives up its role whenever it takes another one
 * or sends a vote, and may hear any subset of the others.
 *
 * <p>Left out: damaged files, restores, the ids of ensembles, lists of members that an operator
 * edits, votes that are older than a decision, and a second proposal while one is open.
 *
 * <p>The model assumes that a leader that gathers promises sees the link of a voter close when that
 * voter loses its data.
 */
package zabra.consensus.lostdata;
