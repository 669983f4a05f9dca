package zabra.server.config;

/**
 * A setting with which the server starts, but which may lock out clients or other servers, let
 * strangers in, or lose audit records.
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
