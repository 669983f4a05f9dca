package zabra.interop.life;

/** How an ensemble protects its connections, both of clients and between servers. */
enum Protection {
    PLAIN,
    TLS,
    PASSWORDS,
    /** Kerberos, over TLS only. */
    KERBEROS;

    boolean hasTls() {
        return this == TLS || this == KERBEROS;
    }

    boolean hasSasl() {
        return this == PASSWORDS || this == KERBEROS;
    }
}
