/** What a start reads and needs before its data. The start, the checks and the status share it. */
@NullMarked
package zabra.server.serving.start;

import org.jspecify.annotations.NullMarked;
