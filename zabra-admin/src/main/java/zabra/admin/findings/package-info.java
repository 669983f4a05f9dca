/** Declares the findings of {@code zabra status} and {@code zabra check}. */
@NullMarked
package zabra.admin.findings;

import org.jspecify.annotations.NullMarked;
