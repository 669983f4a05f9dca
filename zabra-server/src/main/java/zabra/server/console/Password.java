package zabra.server.console;

/**
 * What a user types to log in.
 *
 * @param sasl whether it is for SASL, or for the scheme {@code digest}
 */
record Password(boolean sasl, String user, String secret) {
    /** Without the secret. */
    @Override
    public String toString() {
        return "Password[" + user + "]";
    }
}
