/**
 * Declares the administrative operations, their rights and their failures. Servers and commands
 * share these declarations.
 */
@NullMarked
package zabra.admin.operations;

import org.jspecify.annotations.NullMarked;
