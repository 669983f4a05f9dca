/**
 * Runs the production checklist on one server. {@link zabra.server.checklist.OwnFacts} collects
 * what {@code zabra status} and the consoles ask of each member.
 */
@NullMarked
package zabra.server.checklist;

import org.jspecify.annotations.NullMarked;
