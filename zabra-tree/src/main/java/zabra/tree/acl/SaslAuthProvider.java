package zabra.tree.acl;

/**
 * Scheme {@code sasl}: a client is who its SASL exchange proved, such as {@code bob} or {@code
 * hbase/host1@EXAMPLE.COM}. The exchange has requests of its own, so this scheme takes no auth
 * packet.
 */
public final class SaslAuthProvider implements AuthProvider {
    public static final String SCHEME = "sasl";

    /** The user that every ACL entry of this scheme means. */
    public static final String SUPER_USER = "super";

    private final String anyUser;

    /**
     * @param anyUser an ACL entry with this id means every SASL user; empty for none
     */
    public SaslAuthProvider(String anyUser) {
        this.anyUser = anyUser;
    }

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public Authentication authenticate(byte[] auth, String remoteAddress) {
        return Authentication.REFUSED;
    }

    /** A name, or one that reads {@code name@REALM} or {@code name/host@REALM}. */
    @Override
    public boolean isValid(String id) {
        if (id == null) {
            return false;
        }
        int at = id.indexOf('@');
        if (at < 0) {
            return true;
        }
        String name = id.substring(0, at);
        String realm = id.substring(at + 1);
        boolean oneSlash = name.indexOf('/') == name.lastIndexOf('/');
        return oneSlash && realm.indexOf('@') < 0 && realm.indexOf('/') < 0;
    }

    @Override
    public boolean matches(String id, String aclId) {
        return id.equals(aclId)
                || id.equals(SUPER_USER)
                || (!anyUser.isEmpty() && aclId.equals(anyUser));
    }

    @Override
    public boolean isAuthenticating() {
        return true;
    }
}
