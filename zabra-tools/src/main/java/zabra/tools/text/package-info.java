/** Reads and formats text: dates, sizes, permissions, tables and differences of lines. */
package zabra.tools.text;
