/** Builds the JVM's AOT cache, which makes servers start faster. */
package zabra.tools.aot;
