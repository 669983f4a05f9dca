package zabra.server.config;

/**
 * A setting that may lock out clients or other servers, let strangers in, or lose audit records. A
 * server starts with it, unless only {@link ConfigReader#forReport} accepts it.
 */
public enum ConfigRisk {
    AUTH_PROVIDER,
    OBSERVER_MASTERS,
    ORACLE,
    TLS_SUPPLIER,
    AUDIT_CLASS,
    KINIT,
    NO_MEMBERS,
    MISSPELT_PROTECTION
}
