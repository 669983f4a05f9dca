/** The commands {@code top}, {@code who}, {@code session} and {@code limit}. */
package zabra.cli.load;
