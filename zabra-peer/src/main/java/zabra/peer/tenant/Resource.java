package zabra.peer.tenant;

import java.util.Locale;

/** What a limit restricts. Requests and bytes are counted per second. */
public enum Resource {
    REQUESTS,
    BYTES,
    WATCHES,
    SESSIONS,
    EPHEMERALS;

    /** Its name in options, JSON and the stored text. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean isRate() {
        return this == REQUESTS || this == BYTES;
    }
}
