/**
 * The rules of a session, without sockets, threads or a clock. A {@link
 * zabra.client.session.Driver} supplies those, so the simulator runs the same code as an
 * application. All calls run inside {@code Driver.execute}. This package is internal.
 *
 * <p>Code of the application never runs under the lock of the driver.
 */
@NullMarked
package zabra.client.session;

import org.jspecify.annotations.NullMarked;
