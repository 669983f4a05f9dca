package zabra.tools.subtree;

import java.io.IOException;

/** The plan is complete, but its writes must not begin. */
public final class RefusedPlanException extends IOException {
    private static final long serialVersionUID = 1;

    RefusedPlanException(String reason) {
        this(reason, null);
    }

    RefusedPlanException(String reason, Exception cause) {
        super(reason + ". Nothing was changed", cause);
    }
}
