package zabra.server.config;

import static zabra.server.config.ConfigWarning.Kind.UNMATCHED_IDENTITY;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import zabra.protocol.Id;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IdentityMistakes;
import zabra.tree.acl.SanAuthProvider;
import zabra.tree.acl.SaslAuthProvider;
import zabra.tree.acl.X509AuthProvider;

/** Warns of keys about identities that will not match the clients that were meant. */
record IdentityWarnings(Settings settings) {

    /** A character of UTF-8 that was read as Latin-1. */
    private static final Pattern MISREAD = Pattern.compile("[\\xc2-\\xf4][\\x80-\\xbf]");

    /**
     * @param superUsers the values of the keys {@code superUser.…}
     */
    void check(Set<String> superUsers) {
        checkName(AccessKeys.SUPER_DIGEST, DigestAuthProvider.SCHEME);
        checkName(TlsKeys.SUPER_USER, X509AuthProvider.SCHEME);
        checkName(SaslKeys.SUPER_USER, SaslAuthProvider.SCHEME);
        for (String user : new TreeSet<>(superUsers)) {
            mistake(new Id(SaslAuthProvider.SCHEME, user), "")
                    .ifPresent(text ->
                            settings.warn(
                                    UNMATCHED_IDENTITY,
                                    user,
                                    "superUser.N="
                                            + Secrets.setting("superUser", user)
                                            + ": "
                                            + text));
        }
        List<Id> administrators = settings.get(AccessKeys.LOAD_ADMINISTRATORS);
        for (int i = 0; i < administrators.size(); i++) {
            Id id = administrators.get(i);
            String place = "identity " + (i + 1) + ": ";
            mistake(id, id.scheme() + ":")
                    .ifPresent(text -> warn(AccessKeys.LOAD_ADMINISTRATORS, place + text));
        }
        String pattern = settings.get(AccessKeys.ALT_NAME_PATTERN);
        if (pattern.matches(".*[/:-]\\*.*")) {
            warn(
                    AccessKeys.ALT_NAME_PATTERN,
                    "in a regular expression, * only repeats the character before it. For any text,"
                            + " write .*");
        } else if (pattern.matches(".*(/|\\s#.*)|\\w+:[\\s\"'^].*")) {
            warn(
                    AccessKeys.ALT_NAME_PATTERN,
                    "the pattern must match a whole name, as URI:spiffe://example[.]org/.* does");
        }
    }

    private void checkName(ConfigKey.Applied<String> key, String scheme) {
        String name = settings.get(key);
        if (!name.isEmpty()) {
            mistake(new Id(scheme, name), "").ifPresent(text -> warn(key, text));
        }
    }

    private void warn(ConfigKey key, String text) {
        settings.warn(UNMATCHED_IDENTITY, key, text);
    }

    private Optional<String> mistake(Id id, String prefix) {
        if (MISREAD.matcher(id.id()).find()) {
            return Optional.of(
                    "the file is read as Latin-1, so no client has this name. Write each character"
                            + " outside ASCII as an escape, such as \\u00fc");
        } else if (id.scheme().equals(SanAuthProvider.SCHEME)
                && settings.get(AccessKeys.ALT_NAME_PATTERN).isEmpty()) {
            return Optional.of(
                    "no client has a san identity, because tls.identityPattern is not set");
        }
        return IdentityMistakes.find(id, hashBytes(), name -> prefix + name.replace("\\", "\\\\"));
    }

    private Set<Integer> hashBytes() {
        try {
            return Set.of(
                    MessageDigest.getInstance(settings.get(AccessKeys.DIGEST_ALGORITHM))
                            .getDigestLength());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the key accepts only known algorithms", e);
        }
    }
}
