/** Log levels for the admin server and JMX. The launcher, not the server, sets up the log. */
package zabra.server.telemetry.log;
