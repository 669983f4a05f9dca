/** Asks all servers of an ensemble about their load and sessions, and changes limits. */
package zabra.tools.load;
