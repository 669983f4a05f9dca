/**
 * The limits on clients, and the memory budget: how it is divided, what is charged to it, and who
 * waits for it. docs/limits.md has the rules.
 *
 * <p>Thread: any, unless a type says otherwise.
 */
package zabra.peer.limits;
