/**
 * Judges the answers of the members: what is wrong, and which server may stop. It uses no file,
 * socket, thread or clock.
 */
@NullMarked
package zabra.admin.verdict;

import org.jspecify.annotations.NullMarked;
