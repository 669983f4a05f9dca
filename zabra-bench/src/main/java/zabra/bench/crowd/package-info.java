/**
 * What only shows with thousands of sessions: watches fired at all of them, all of them connecting
 * at once, many expiring together, many doing nothing. {@link zabra.bench.crowd.Crowd} drives the
 * sessions from one thread, {@link zabra.bench.crowd.CrowdScenario} is what happens to them, and
 * {@link zabra.bench.crowd.Measurements} what was seen.
 *
 * <p>Where somebody else must act in between, measure the server's memory or kill it, the scenario
 * stops at a {@link zabra.bench.crowd.Cue} and keeps its sessions alive meanwhile.
 */
package zabra.bench.crowd;
