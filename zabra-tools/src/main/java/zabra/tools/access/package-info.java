/**
 * What {@code zabra access} does: it changes the stored rules, suggests rules, and finds unused
 * subtrees.
 */
@NullMarked
package zabra.tools.access;

import org.jspecify.annotations.NullMarked;
