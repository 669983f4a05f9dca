package zabra.server.config;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.network.sasl.SaslOptions;

/**
 * Authentication and super users.
 *
 * @param skipAcl every ACL check passes ({@code skipACL=yes})
 * @param digestEnabled whether scheme {@code digest} exists
 * @param digestAlgorithm the name of a message digest, {@code SHA1} by default
 * @param superDigest {@code super:base64(sha1(super:password))}; empty for none. A secret.
 * @param ensembleEnabled whether scheme {@code ensemble} was asked for
 * @param keyEnabled whether ZooKeeper's sample scheme {@code key}, a number in /key, was asked for
 * @param x509Enabled whether scheme {@code x509} exists: the subject of the client's certificate
 * @param x509SuperUser the subject of the super user; empty for none
 * @param saslEnabled whether ACLs may name SASL users
 * @param anySaslUser an ACL entry that means all of them; empty for none
 * @param sasl how clients log in by SASL; empty if they cannot
 * @param ensembleNames the names that scheme {@code ensemble} accepts
 * @param enforceEnabled sessions without an identity of {@code enforceSchemes} are refused
 * @param enforceSchemes the schemes that satisfy {@code enforceEnabled}
 * @param altNamePattern chooses the alternative names of a certificate that are identities; empty
 *     for none
 */
public record AuthConfig(
        boolean skipAcl,
        boolean digestEnabled,
        String digestAlgorithm,
        String superDigest,
        boolean ensembleEnabled,
        boolean keyEnabled,
        boolean x509Enabled,
        String x509SuperUser,
        boolean saslEnabled,
        String anySaslUser,
        Optional<SaslOptions> sasl,
        Set<String> ensembleNames,
        boolean enforceEnabled,
        List<String> enforceSchemes,
        String altNamePattern) {
    public static final AuthConfig DEFAULT =
            new AuthConfig(
                    false,
                    true,
                    AccessKeys.DIGEST_ALGORITHM.fallback(),
                    "",
                    false,
                    false,
                    false,
                    "",
                    false,
                    "",
                    Optional.empty(),
                    Set.of(),
                    false,
                    List.of(),
                    "");

    public AuthConfig {
        ensembleNames = Set.copyOf(ensembleNames);
        enforceSchemes = List.copyOf(enforceSchemes);
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "AuthConfig[skipAcl=%s, digestEnabled=%s, digestAlgorithm=%s, superDigest=%s, ensembleEnabled=%s, keyEnabled=%s, x509Enabled=%s, x509SuperUser=%s, sasl=%s, ensembleNames=%s, enforceEnabled=%s, enforceSchemes=%s]"
                .formatted(
                        skipAcl,
                        digestEnabled,
                        digestAlgorithm,
                        superDigest.isEmpty() ? "none" : "***",
                        ensembleEnabled,
                        keyEnabled,
                        x509Enabled,
                        x509SuperUser,
                        sasl,
                        ensembleNames.size(),
                        enforceEnabled,
                        enforceSchemes);
    }
}
