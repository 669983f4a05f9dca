package zabra.network.sasl;

import java.nio.file.Path;

/**
 * How servers prove to one another who they are.
 *
 * @param jaasFile the JAAS file ({@code java.security.auth.login.config})
 * @param serverSection its section about those who connect to this server
 * @param learnerSection its section about this server, where it connects
 * @param servicePrincipal whom this server asks Kerberos for a ticket to; {@code _HOST} is the
 *     other server's host
 * @param canonicalNames whether a server's principal has the real name of its host, and not the
 *     alias in the configuration
 * @param proves whether this server proves who it is where it connects
 * @param demands whether it refuses those who do not
 * @param passwordsAllowed whether they may do so by DIGEST-MD5 ({@code fips-mode} forbids it)
 */
public record QuorumSaslOptions(
        Path jaasFile,
        String serverSection,
        String learnerSection,
        String servicePrincipal,
        boolean canonicalNames,
        boolean proves,
        boolean demands,
        boolean passwordsAllowed) {}
