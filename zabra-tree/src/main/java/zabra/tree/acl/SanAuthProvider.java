package zabra.tree.acl;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Scheme {@code san}: a client is whom an alternative name of its certificate names. A pattern
 * chooses the names that count.
 */
public final class SanAuthProvider implements AuthProvider {
    public static final String SCHEME = "san";

    private static final int IDENTITIES_MAX = 16;

    /**
     * The identities of the names that match the whole pattern. An identity is the pattern's first
     * group. Without a group, it is the name without its kind.
     */
    static List<String> names(ClientCertificate certificate, Pattern pattern) {
        return certificate.alternativeNames().stream()
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .map(name ->
                        name.groupCount() > 0
                                ? Objects.toString(name.group(1), "")
                                : name.group().split(":", 2)[1])
                .filter(name -> !name.isEmpty())
                .distinct()
                .limit(IDENTITIES_MAX)
                .toList();
    }

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public boolean comesWithConnection() {
        return true;
    }

    @Override
    public Authentication authenticate(byte[] auth, String remoteAddress) {
        return Authentication.REFUSED;
    }

    @Override
    public boolean isValid(String id) {
        return id != null && !id.isEmpty();
    }

    @Override
    public boolean matches(String id, String aclId) {
        return id.equals(aclId);
    }

    @Override
    public boolean isAuthenticating() {
        return true;
    }
}
