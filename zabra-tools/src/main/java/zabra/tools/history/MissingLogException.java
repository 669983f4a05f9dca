package zabra.tools.history;

import java.io.IOException;

/** The files of a source lack what a command needs. Another server or a backup may have it. */
public class MissingLogException extends IOException {
    public MissingLogException(String message) {
        super(message);
    }
}
