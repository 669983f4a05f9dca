package zabra.server.config;

import java.nio.file.InvalidPathException;

/**
 * A key and its trimmed value, with the place where it was set.
 *
 * @param origin for messages: {@code zoo.cfg:12}, {@code environment}
 * @param note a surprising property of this line; empty for none
 * @param behindMark whether a byte-order mark hides the key from ZooKeeper
 * @param isFlag whether it is a system property of the JVM
 */
record RawSetting(
        String name, String value, String origin, String note, boolean behindMark, boolean isFlag) {
    RawSetting(String name, String value, String origin) {
        this(name, value, origin, "", false, false);
    }

    static RawSetting ofFlag(String name, String value) {
        return new RawSetting(name, value, "-D" + name, "", false, true);
    }

    /** The value without passwords, for messages. */
    String shown() {
        return Secrets.setting(name, value);
    }

    /** Why a parser refused the value. Its message may quote a password. */
    String mistake(Exception refusal) {
        return switch (refusal) {
            case NumberFormatException _ -> "not a valid number";
            case InvalidPathException _ -> "not a valid path on this system";
            default -> shown().equals(value) ? refusal.getMessage() : "not of that form";
        };
    }

    /** Where it was given, and the key. */
    String place() {
        return origin + ": " + name;
    }

    /** The likely cause, to append to an error message. */
    String hint() {
        return note.isEmpty() ? "" : "; " + note;
    }

    /** The line without its place. It may have a secret. */
    String setting() {
        return name + "=" + value;
    }
}
