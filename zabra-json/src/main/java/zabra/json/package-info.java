/**
 * Reads and writes JSON, and decodes the files that people write. No other package uses the JSON
 * library.
 */
package zabra.json;
