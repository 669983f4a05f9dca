package zabra.tools.s3;

import java.io.IOException;

/** The server has answered, and refuses the request: a wrong key, a missing right, or a lock. */
public final class Refusal extends IOException {
    Refusal(String message) {
        super(message);
    }
}
