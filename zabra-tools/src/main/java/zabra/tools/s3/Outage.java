package zabra.tools.s3;

import java.io.IOException;

/** A failure that may end by itself, so that another attempt makes sense. */
final class Outage extends IOException {
    Outage(String message) {
        super(message);
    }
}
