package zabra.server.config;

import static zabra.server.config.ConfigWarning.Kind.GIVEN_TWICE;
import static zabra.server.config.ConfigWarning.Kind.NO_EFFECT;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The keys that have a number or name in them, such as {@code server.N} and {@code authProvider.N}.
 */
final class IndexedKeys {
    private static final Map<String, String> PROVIDERS =
            Map.of(
                    "DigestAuthenticationProvider", "digest",
                    "IPAuthenticationProvider", "ip",
                    "EnsembleAuthenticationProvider", "ensemble",
                    "KeyAuthenticationProvider", "key",
                    "X509AuthenticationProvider", "x509",
                    "SASLAuthenticationProvider", "sasl");
    private static final String PACKAGE = "org.apache.zookeeper.";

    private final Settings settings;
    private final Map<String, RawSetting> membership = new LinkedHashMap<>();
    private boolean ensembleScheme;
    private boolean keyScheme;
    private boolean x509Scheme;
    private boolean saslScheme;
    private final Set<String> superUsers = new HashSet<>();

    IndexedKeys(Settings settings) {
        this.settings = settings;
    }

    /** A copy with these schemes and the other super users, and without server lines. */
    IndexedKeys withSuperUsersOf(IndexedKeys other, Settings owner) {
        IndexedKeys copy = new IndexedKeys(owner);
        copy.ensembleScheme = ensembleScheme;
        copy.keyScheme = keyScheme;
        copy.x509Scheme = x509Scheme;
        copy.saslScheme = saslScheme;
        copy.superUsers.addAll(other.superUsers);
        return copy;
    }

    /** Accepts an indexed key from the file; returns false for any other key. */
    boolean take(RawSetting given) {
        if (isOfMembership(given.name())) {
            member(given);
            return true;
        }
        return takeAuthentication(given, given.name());
    }

    /** Accepts an indexed system property; returns false for any other property. */
    boolean takeProperty(RawSetting given) {
        return takeAuthentication(given, OtherSpellings.withoutPrefix(given.name()));
    }

    private boolean takeAuthentication(RawSetting given, String name) {
        if (name.startsWith("authProvider.")) {
            provider(given);
            return true;
        }
        if (name.startsWith("superUser.")) {
            superUsers.add(given.value());
            return true;
        }
        return false;
    }

    /** Whether a key says who makes up an ensemble. */
    static boolean isOfMembership(String name) {
        return name.startsWith("server.") || name.startsWith("group") || name.startsWith("weight");
    }

    private void member(RawSetting given) {
        RawSetting before = membership.remove(given.name());
        membership.put(given.name(), given);
        if (before != null && file(before).equals(file(given))) {
            settings.warn(
                    GIVEN_TWICE,
                    given.setting(),
                    given.place() + " is given twice; this line is used, not " + before.origin());
        }
    }

    /**
     * ZooKeeper ignores members in system properties. The first release applied them, but not
     * beside a dynamic file.
     */
    void dropMembersFromProperties() {
        for (RawSetting line : membership()) {
            if (line.isFlag()) {
                membership.remove(line.name());
                settings.warn(
                        NO_EFFECT,
                        line.setting(),
                        line.origin() + " has no effect, because dynamicConfigFile is set");
            }
        }
    }

    private static String file(RawSetting given) {
        return given.origin().replaceFirst(":\\d+$", "");
    }

    /** The lines {@code server.N}, {@code group.N}, {@code weight.N}, in order, each key once. */
    List<RawSetting> membership() {
        return List.copyOf(membership.values());
    }

    /** Whether the provider of scheme {@code ensemble} was asked for. */
    boolean hasEnsembleScheme() {
        return ensembleScheme;
    }

    /** Whether ZooKeeper's sample provider was asked for. */
    boolean hasKeyScheme() {
        return keyScheme;
    }

    /** Whether the provider of scheme {@code x509} was asked for. */
    boolean hasX509Scheme() {
        return x509Scheme;
    }

    /** Whether ACLs may name SASL users. */
    boolean hasSaslScheme() {
        return saslScheme;
    }

    /** SASL users who pass every check, of the keys {@code superUser.…}. */
    Set<String> superUsers() {
        return Set.copyOf(superUsers);
    }

    private void provider(RawSetting given) {
        String scheme = PROVIDERS.get(simpleName(given.value()));
        switch (scheme) {
            case null -> unknownProvider(given);
            case "ensemble" -> ensembleScheme = true;
            case "key" -> keyScheme = true;
            case "sasl" -> saslScheme = true;
            case "x509" -> x509Scheme = true;
            case "digest", "ip" -> {
                // Always there.
            }
            default -> throw new IllegalStateException("scheme " + scheme);
        }
    }

    private void unknownProvider(RawSetting given) {
        if (given.value().isEmpty()) {
            settings.warn(NO_EFFECT, given.setting(), given.place() + " names no class");
            return;
        }
        settings.warnOfUnapplied(
                ConfigRisk.AUTH_PROVIDER,
                given,
                given.place()
                        + "="
                        + given.shown()
                        + ": Zabra cannot load this class, and would admit logins that the class"
                        + " refuses. Protect the znodes with the supported classes, then remove"
                        + " this setting. They are "
                        + String.join(", ", new TreeMap<>(PROVIDERS).keySet()));
    }

    private static String simpleName(String className) {
        return className.startsWith(PACKAGE)
                ? className.substring(className.lastIndexOf('.') + 1)
                : className;
    }
}
