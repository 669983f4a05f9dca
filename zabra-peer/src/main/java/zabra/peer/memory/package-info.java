/**
 * The memory budget of a server: how it is divided, what is charged to it, and who waits for it.
 * Any thread may use these types, unless one says otherwise. docs/limits.md has the rules.
 */
package zabra.peer.memory;
