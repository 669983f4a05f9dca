/** Makes the findings that one server has about itself. */
@NullMarked
package zabra.server.checklist;

import org.jspecify.annotations.NullMarked;
