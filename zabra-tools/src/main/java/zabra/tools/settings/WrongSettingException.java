package zabra.tools.settings;

import java.io.IOException;

/**
 * A variable or an option has a value that cannot work, so another attempt would change nothing. A
 * file or a server that is absent is no such failure, because either may come later.
 */
public final class WrongSettingException extends IOException {
    private static final long serialVersionUID = 1;

    public WrongSettingException(String message) {
        super(message);
    }
}
