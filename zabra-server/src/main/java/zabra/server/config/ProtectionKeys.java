package zabra.server.config;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import zabra.server.config.ConfigKey.Trait;

/** Recognizes misspelt keys that protect a server. Ignoring one could leave the server open. */
final class ProtectionKeys {
    /** The protecting switches whose value false lets no more clients in than true. */
    private static final Set<ConfigKey> SAFE_IF_FALSE =
            Set.of(
                    AccessKeys.DIGEST_SCHEME,
                    AccessKeys.LOCAL_ACCESS,
                    MonitorKeys.ADMIN_ENABLED,
                    MonitorKeys.ADMIN_SNAPSHOTS,
                    MonitorKeys.ADMIN_RESTORES,
                    MonitorKeys.AUDIT,
                    TlsKeys.BORING_SSL,
                    TlsKeys.FIPS_MODE,
                    TlsKeys.OF_CLIENTS.reverseLookup,
                    TlsKeys.OF_SERVERS.reverseLookup);

    private static final String MEANS_FALSE = "(?i)no|off|0|\"?false\\b.*";
    private static final String MEANS_TRUE = "(?i)yes|on|1|\"?true\\b.*";

    private ProtectionKeys() {}

    /** Whether the name differs from such a key only in case, punctuation and a few letters. */
    static boolean resembles(String name) {
        return resembled(name).isPresent();
    }

    /** The key that the name {@link #resembles}. */
    static Optional<String> resembled(String name) {
        String typed = letters(name);
        // A whole word more is a key of a newer version, not a typing error.
        int typosMax = Math.clamp(typed.length() / 4, 1, 3);
        Stream<String> keys =
                KeyCatalog.applied().stream()
                        .filter(key -> key.has(Trait.PROTECTS))
                        .map(key -> key.names().key());
        ToIntFunction<String> typos =
                key ->
                        spellings(key)
                                .mapToInt(each -> KeySuggestion.distance(typed, letters(each)))
                                .min()
                                .orElseThrow();
        return Stream.concat(keys, Stream.of("authProvider"))
                .filter(key -> typos.applyAsInt(key) <= typosMax)
                .min(Comparator.comparingInt(typos));
    }

    /** Whether other settings already do what this ignored line asks for. */
    static boolean isInForce(RawSetting line, Settings settings, AuthConfig auth) {
        String name = OtherSpellings.withoutPrefix(line.name());
        if (name.equals("requireClientAuthScheme")) {
            // Every client has an identity of the scheme ip.
            return auth.enforceEnabled() && !auth.enforceSchemes().contains("ip");
        }
        ConfigKey.Applied<?> key = resembledKey(line).orElse(null);
        if (key == null) {
            return false;
        }
        return settings.hasValue(key, line.value())
                || (key.equals(AccessKeys.ENFORCE_AUTH) && auth.enforceEnabled())
                || (key.equals(SaslKeys.REQUIRED)
                        && auth.enforceEnabled()
                        && Set.copyOf(auth.enforceSchemes()).equals(Set.of("sasl")));
    }

    /**
     * People leave out the first word of sessionRequireClientSASLAuth and of the keys for logins
     * between servers.
     */
    private static Stream<String> spellings(String key) {
        return Stream.of(key, key.replaceFirst("^(session|quorum\\.)", ""));
    }

    /** Whether this invalid value of a protecting switch may not mean false. */
    static boolean isMisspeltSwitch(ConfigKey.Applied<?> key, String value) {
        return isSwitch(key) && !value.isEmpty() && !value.matches(MEANS_FALSE);
    }

    /** Whether an invalid value would count as the open choice, and may mean the other one. */
    static boolean opens(ConfigKey.Applied<?> key, String value, Object substitute) {
        if (!isSwitch(key) || !substitute.equals(SAFE_IF_FALSE.contains(key))) {
            return false;
        }
        return value.isEmpty()
                ? !substitute.equals(key.fallback())
                : !value.matches(substitute.equals(true) ? MEANS_TRUE : MEANS_FALSE);
    }

    /** Whether this line with an unknown name seems to turn on a switch that keeps clients out. */
    static boolean asksToKeepOut(RawSetting line) {
        return line.value().matches(MEANS_TRUE)
                && resembledKey(line)
                        .filter(key -> isSwitch(key) && !SAFE_IF_FALSE.contains(key))
                        .isPresent();
    }

    private static Optional<ConfigKey.Applied<?>> resembledKey(RawSetting line) {
        return resembled(OtherSpellings.withoutPrefix(line.name()))
                                .map(KeyCatalog::named)
                                .orElse(null)
                        instanceof ConfigKey.Applied<?> key
                ? Optional.of(key)
                : Optional.empty();
    }

    private static boolean isSwitch(ConfigKey.Applied<?> key) {
        return key.fallback() instanceof Boolean && key.has(Trait.PROTECTS);
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }
}
