package zabra.server.config;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;
import zabra.server.config.ConfigKey.Trait;

/**
 * Declares the keys of one table in docs/configuration.md, in the order of its rows. A declaration
 * begins with the name, the valid values and the default, and ends with {@link Draft#provedBy} and
 * {@link Proved#means}.
 */
final class KeyGroup {
    private final List<Applied<?>> keys = new ArrayList<>();

    /** The heading above the table. */
    final String heading;

    KeyGroup(String heading) {
        this.heading = heading;
    }

    /** A key that ZooKeeper does not have. */
    <T> Draft<T> own(String name, Values<T> values, T fallback) {
        return plain(name, values, fallback).with(Trait.OWN);
    }

    /** A key of ZooKeeper that is no system property. */
    <T> Draft<T> plain(String name, Values<T> values, T fallback) {
        return key(Names.plain(name), values, fallback);
    }

    /** A key that is also the system property {@code zookeeper.NAME}. */
    <T> Draft<T> prefixed(String name, Values<T> values, T fallback) {
        return key(Names.prefixed(name), values, fallback);
    }

    /** A key that ZooKeeper reads only as the system property of the same name. */
    <T> Draft<T> raw(String name, Values<T> values, T fallback) {
        return key(Names.raw(name), values, fallback);
    }

    <T> Draft<T> key(Names names, Values<T> values, T fallback) {
        return new Draft<>(names, values, fallback);
    }

    List<Applied<?>> all() {
        return List.copyOf(keys);
    }

    /** A key that has no meaning yet, and so cannot be read. */
    final class Draft<T> {
        private final Values<T> values;
        private final T fallback;
        private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
        private Names names;
        private String shownDefault = "";

        private Draft(Names names, Values<T> values, T fallback) {
            this.names = names;
            this.values = values;
            this.fallback = fallback;
        }

        /** Sets the name that ZooKeeper's manual uses. */
        Draft<T> alias(String name) {
            names = new Names(names.key(), names.property(), List.of(name));
            return this;
        }

        /** Describes a default whose value says nothing to a reader, such as null. */
        Draft<T> showsDefault(String markdown) {
            shownDefault = markdown;
            return this;
        }

        Draft<T> with(Trait trait) {
            traits.add(trait);
            return this;
        }

        Draft<T> live() {
            return with(Trait.LIVE);
        }

        /** Declares what shows that a restart with another value works. */
        Proved<T> provedBy(Proof first, Proof... more) {
            return new Proved<>(this, EnumSet.of(first, more), Direction.ANY);
        }
    }

    /** A key that has declared its proofs. Only such a key can get a meaning. */
    final class Proved<T> {
        private final Draft<T> draft;
        private final Set<Proof> proofs;
        private final Direction direction;

        private Proved(Draft<T> draft, Set<Proof> proofs, Direction direction) {
            this.draft = draft;
            this.proofs = proofs;
            this.direction = direction;
        }

        /** Limits the proofs to changes in one direction. */
        Proved<T> onlyTo(Direction proved) {
            return new Proved<>(draft, proofs, proved);
        }

        /** Adds the key to the group. */
        Applied<T> means(String markdown) {
            Applied<T> key =
                    new Applied<>(
                            draft.names,
                            draft.values,
                            draft.fallback,
                            draft.traits,
                            proofs,
                            direction,
                            draft.shownDefault,
                            markdown);
            keys.add(key);
            return key;
        }
    }
}
