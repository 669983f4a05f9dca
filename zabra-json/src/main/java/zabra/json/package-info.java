/** Reads and writes JSON. No other package uses the JSON library. */
package zabra.json;
