/**
 * Runs the servers of the test kit. Only a class loader of its own loads this package, on Java 25.
 * It is internal.
 */
@NullMarked
package zabra.testkit.host;

import org.jspecify.annotations.NullMarked;
