package zabra.server.config;

/**
 * A warning about the configuration, without its words and its line number. So two readings of a
 * file can be compared.
 *
 * @param subject the setting as {@code name=value}, or a name. It may have a secret
 */
record ConfigWarning(Kind kind, String subject) {
    enum Kind {
        SYNTAX,
        OTHER_SPELLING,
        GIVEN_TWICE,
        UNKNOWN_KEY,
        NO_EFFECT,
        /** The server uses another value than the given one. */
        OTHER_VALUE,
        UNMATCHED_IDENTITY,
        UNSAFE,
        MEMBERS
    }
}
