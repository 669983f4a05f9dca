/** Reports on one server's clients, their load and their limits, and ends sessions. */
package zabra.server.administration.load;
