/** Declares the findings of {@code zabra status} and {@code zabra check}. */
@NullMarked
package zabra.server.findings;

import org.jspecify.annotations.NullMarked;
