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
        if (!(resembled(name).map(KeyCatalog::named).orElse(null)
                instanceof ConfigKey.Applied<?> key)) {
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

    /** Whether this invalid value switches a protection off, although it may not mean that. */
    static boolean isMisspeltSwitch(ConfigKey.Applied<?> key, String value) {
        return key.fallback() instanceof Boolean
                && key.has(Trait.PROTECTS)
                && !value.matches("(?i)(no|off|0|false\\b.*)?");
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }
}
