package zabra.server.run;

import java.io.IOException;

/** A server cannot start, for a reason that has an exit code of its own; the message says it. */
public class StartException extends IOException {
    private static final long serialVersionUID = 1;

    private final ServerExit exit;

    public StartException(ServerExit exit, String message, Throwable cause) {
        super(message, cause);
        this.exit = exit;
    }

    /** The exit code for the process. */
    public final ServerExit exit() {
        return exit;
    }
}
