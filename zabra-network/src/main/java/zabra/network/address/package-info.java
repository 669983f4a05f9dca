/** Describes the addresses of ports in messages. */
@NullMarked
package zabra.network.address;

import org.jspecify.annotations.NullMarked;
