/** Turns the events of a peer into log lines and counters. */
package zabra.server.telemetry.events;
