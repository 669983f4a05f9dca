/** The options of all commands that connect, and the commands that send one request. */
package zabra.cli.client;
