/**
 * Assembles one server without its operating system. The packages below are cut by the thread that
 * runs them; ARCHITECTURE.md has the table.
 *
 * <p>No class here or below starts a thread, or uses a socket, a file or a clock. So a simulator
 * can run whole servers on one thread.
 */
package zabra.peer;
