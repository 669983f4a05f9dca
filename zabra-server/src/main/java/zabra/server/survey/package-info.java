/** Asks all members at once, and judges their answers, for the console and the commands. */
package zabra.server.survey;
