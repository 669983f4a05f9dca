/**
 * Reads the limits that a person types, and finds mistakes in limits and access rules. The commands
 * and the console share this code.
 */
@NullMarked
package zabra.admin.review;

import org.jspecify.annotations.NullMarked;
