/** The files of the web console: its page, scripts and styles. */
package zabra.console;
