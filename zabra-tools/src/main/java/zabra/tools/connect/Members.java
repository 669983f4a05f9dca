package zabra.tools.connect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import zabra.client.Znode;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;

/** Reads from znodes and session ids who the members of an ensemble are. */
public final class Members {
    /** The znode that lists the members. */
    public static final String CONFIG = "/zookeeper/config";

    private static final int SID_SHIFT = 56;

    private Members() {}

    /** Reads {@link #CONFIG}; empty for a standalone server. */
    public static Optional<Membership> read(Znode config) throws IOException {
        String text =
                config.data() == null ? "" : new String(config.data(), StandardCharsets.UTF_8);
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(Membership.parse(text));
        } catch (InvalidMembershipException e) {
            throw new IOException(CONFIG + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The last byte of the id of the server that has created a session. */
    public static long creator(long sessionId) {
        return sessionId >>> SID_SHIFT;
    }
}
