/** The command {@code zabra check}. Its logic is in {@link zabra.tools.check}. */
package zabra.cli.check;
