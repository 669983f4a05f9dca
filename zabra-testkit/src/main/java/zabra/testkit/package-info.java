/**
 * Real Zabra servers for tests of any ZooKeeper client. Start with {@link
 * zabra.testkit.TestEnsemble}, or with {@link zabra.testkit.WithZabra} in JUnit.
 */
@NullMarked
package zabra.testkit;

import org.jspecify.annotations.NullMarked;
