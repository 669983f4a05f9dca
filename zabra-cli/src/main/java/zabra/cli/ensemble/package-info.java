/** The command {@code zabra ensemble}. Its logic is in {@link zabra.tools.ensemble}. */
package zabra.cli.ensemble;
