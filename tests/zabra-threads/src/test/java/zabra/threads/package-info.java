/** Runs the classes that the server's threads share in many interleavings. */
package zabra.threads;
