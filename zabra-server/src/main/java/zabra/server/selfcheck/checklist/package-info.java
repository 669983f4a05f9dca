/** Makes the findings that one server has about itself. */
@NullMarked
package zabra.server.selfcheck.checklist;

import org.jspecify.annotations.NullMarked;
