/** Threads for slow work, which also work while the machine lets no new thread start. */
@NullMarked
package zabra.network.threads;

import org.jspecify.annotations.NullMarked;
