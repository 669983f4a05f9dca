/** The only package that uses Bouncy Castle. */
@NullMarked
package zabra.tools.certificates.bouncy;

import org.jspecify.annotations.NullMarked;
