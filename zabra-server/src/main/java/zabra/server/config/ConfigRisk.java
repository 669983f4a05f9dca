package zabra.server.config;

/**
 * A setting with which the server starts, but which may lock out clients or other servers, or let
 * strangers in.
 */
public enum ConfigRisk {
    AUTH_PROVIDER,
    OBSERVER_MASTERS,
    ORACLE,
    TLS_SUPPLIER,
    NO_MEMBERS,
    MISSPELT_PROTECTION
}
