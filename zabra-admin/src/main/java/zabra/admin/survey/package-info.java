/**
 * Asks all members at once, says which answer is which member's, and merges the answers. The
 * commands and the console share this code.
 */
@NullMarked
package zabra.admin.survey;

import org.jspecify.annotations.NullMarked;
