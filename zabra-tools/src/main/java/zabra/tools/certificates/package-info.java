/** Makes an authority, and certificates for servers and clients. */
@NullMarked
package zabra.tools.certificates;

import org.jspecify.annotations.NullMarked;
