package zabra.peer.ensemble;

import java.util.Optional;

/**
 * Whether this server can connect to another one.
 *
 * @param problem why the last attempt has failed, for operators
 */
public record Reach(boolean connected, Optional<String> problem) {

    public static final Reach CONNECTED = new Reach(true, Optional.empty());

    /** The first attempt has not ended. */
    public static final Reach PENDING = new Reach(false, Optional.empty());

    public static Reach failed(String problem) {
        return new Reach(false, Optional.of(problem));
    }
}
