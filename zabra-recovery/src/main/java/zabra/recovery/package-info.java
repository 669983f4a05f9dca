/**
 * The rules of restore, going back and rescue. {@link zabra.recovery.Rules} turns the {@link
 * zabra.recovery.Facts} of one stopped server and a {@link zabra.recovery.Request} into a {@link
 * zabra.recovery.Plan} or a {@link zabra.recovery.Refusal}. {@link zabra.recovery.Install} writes a
 * plan. The commands and the simulator run the same code.
 */
@NullMarked
package zabra.recovery;

import org.jspecify.annotations.NullMarked;
