package zabra.tools.backup;

import java.io.IOException;
import java.util.Map;

/** A listing has visited all series but those whose directories it cannot read. */
final class PartialListing extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Map<String, String> reasons;

    /** {@code reasons} has the name of each such series, and why it cannot be read. */
    PartialListing(Map<String, String> reasons) {
        super(String.join("; ", reasons.values()));
        this.reasons = reasons;
    }

    Map<String, String> reasons() {
        return reasons;
    }
}
