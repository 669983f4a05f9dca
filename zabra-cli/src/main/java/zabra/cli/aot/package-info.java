/** The command {@code zabra aot}. Its logic is in {@link zabra.tools.aot}. */
package zabra.cli.aot;
