/** Writes sizes and durations for people, in the same way in every module. */
@NullMarked
package zabra.protocol.text;

import org.jspecify.annotations.NullMarked;
