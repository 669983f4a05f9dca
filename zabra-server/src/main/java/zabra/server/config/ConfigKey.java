package zabra.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A declared configuration key, which is applied, ignored or refused. */
sealed interface ConfigKey {
    /** The name in the file, and its other spellings. */
    Names names();

    /**
     * The names of a key.
     *
     * @param key the only name that counts in a file
     * @param property whether and how it is a system property too
     * @param aliases names from ZooKeeper's manual, which ZooKeeper ignores
     */
    record Names(String key, Property property, List<String> aliases) {
        static final String PREFIX = "zookeeper.";

        static Names plain(String key) {
            return new Names(key, Property.NONE, List.of());
        }

        static Names prefixed(String key, String... aliases) {
            return new Names(key, Property.PREFIXED, List.of(aliases));
        }

        static Names raw(String key) {
            return new Names(key, Property.RAW, List.of());
        }

        /** Every spelling that the environment and the command line may use. */
        List<String> all() {
            List<String> all = new ArrayList<>();
            all.add(key);
            all.addAll(aliases);
            if (property.isPrefixed()) {
                all.add(PREFIX + key);
                for (String alias : aliases) {
                    all.add(PREFIX + alias);
                }
            }
            return all;
        }

        /** Every system property that sets it. */
        List<String> asProperty() {
            List<String> all = new ArrayList<>();
            if (property.isPrefixed()) {
                all.add(PREFIX + key);
            }
            if (property.isRaw()) {
                all.add(key);
            }
            return all;
        }

        /** Whether ZooKeeper reads the property alone, whatever a file says. */
        boolean isOnlyProperty() {
            return property == Property.RAW;
        }
    }

    /** The form of a key's system property. */
    enum Property {
        /** Not at all. */
        NONE,
        /** {@code zookeeper.} and the key. */
        PREFIXED,
        /** The key itself. */
        RAW,
        /** Both. */
        PREFIXED_AND_RAW;

        boolean isPrefixed() {
            return this == PREFIXED || this == PREFIXED_AND_RAW;
        }

        boolean isRaw() {
            return this == RAW || this == PREFIXED_AND_RAW;
        }
    }

    /** What sets an applied key apart. */
    enum Trait {
        /** ZooKeeper does not have the key. */
        OWN,
        /** The value is never shown. */
        SECRET,
        /** The key protects a server, so a misspelling must not go unnoticed. */
        PROTECTS,
        /** The key may take protection from data or clients. */
        LOWERS_PROTECTION,
        /** A reload applies the key. */
        LIVE
    }

    /**
     * A key that takes effect. {@link KeyGroup} declares it.
     *
     * @param fallback the default; null or -1 if it follows from other keys
     * @param direction the changes for which the proofs hold
     * @param shownDefault the default in the reference; empty to show {@code fallback}
     * @param meaning Markdown for the reference
     */
    record Applied<T>(
            Names names,
            Values<T> values,
            T fallback,
            Set<Trait> traits,
            Set<Proof> proofs,
            Direction direction,
            String shownDefault,
            String meaning)
            implements ConfigKey {
        boolean has(Trait trait) {
            return traits.contains(trait);
        }
    }

    /**
     * A key that is accepted and ignored.
     *
     * @param why completes "has no effect: …"
     * @param quiet values that match Zabra's behaviour, and get no warning
     */
    record Idle(Names names, String why, Set<String> quiet) implements ConfigKey {}

    /**
     * A key that asks for an unsupported feature, and so prevents the start.
     *
     * @param asks which values ask for it
     * @param harmless describes the other values
     * @param why completes "…: "
     */
    record Refused(Names names, Predicate<String> asks, String harmless, String why)
            implements ConfigKey {}
}
