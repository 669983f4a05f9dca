/** Asks the members for their facts, and the judge for its findings, inside a server. */
@NullMarked
package zabra.server.selfcheck.verdict;

import org.jspecify.annotations.NullMarked;
