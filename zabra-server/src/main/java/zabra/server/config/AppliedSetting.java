package zabra.server.config;

/**
 * A key that was given and takes effect.
 *
 * @param value without secrets
 * @param origin where it was given, for messages
 * @param isFlag whether it is a system property of the JVM
 */
public record AppliedSetting(String key, String value, String origin, boolean isFlag) {
    /** The line for a log or a listing. */
    public String line() {
        return key + " = " + value + "   (" + origin + ")";
    }
}
