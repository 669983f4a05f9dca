/**
 * Access rules for subtrees, and the record of who uses what. {@link zabra.peer.access.Rules}
 * decide on the {@link zabra.peer.access.Need}s of a request. {@link
 * zabra.peer.access.AccessControl} has the rules in force, and {@link
 * zabra.peer.access.ClientAccess} applies them to one client.
 */
@NullMarked
package zabra.peer.access;

import org.jspecify.annotations.NullMarked;
