/**
 * Simulated applications, which run the real client library and its recipes, and the rules that
 * they check.
 */
package zabra.simulator.application;
