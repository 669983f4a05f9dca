package zabra.server.config;

import java.util.stream.Stream;

/**
 * What an ignored setting can cost without anybody noticing. A client that is locked out complains,
 * but a stranger who gets in does not. So the warning says this first, and the status repeats it.
 */
enum Danger {
    NONE(""),
    MORE_CLIENTS("More clients may get in. "),
    LESS_RECORDED("Less may be recorded. ");

    private final String sentence;

    Danger(String sentence) {
        this.sentence = sentence;
    }

    /** The danger of ignoring a key with this name, which may be misspelt or misplaced. */
    static Danger ofName(String name) {
        return ProtectionKeys.resembled(OtherSpellings.withoutPrefix(name))
                .map(key ->
                        key.equals(MonitorKeys.AUDIT.names().key()) ? LESS_RECORDED : MORE_CLIENTS)
                .orElse(NONE);
    }

    /** The warning, with this danger first. */
    String before(String warning) {
        return sentence + warning;
    }

    /** The warning without its danger. */
    static String without(String warning) {
        return begins(warning) ? warning.substring(warning.indexOf(". ") + 2) : warning;
    }

    /** Whether the warning names a danger. */
    static boolean begins(String warning) {
        return Stream.of(values()).anyMatch(one -> one != NONE && warning.startsWith(one.sentence));
    }
}
