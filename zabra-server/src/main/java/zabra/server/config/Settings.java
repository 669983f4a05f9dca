package zabra.server.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.server.config.ConfigKey.Applied;

/**
 * What was given, key by key, the later source over the earlier. Complaints are collected, so that
 * an operator sees all of them at once.
 */
final class Settings {
    private final Map<ConfigKey, RawSetting> given = new LinkedHashMap<>();

    /** A value that is asked for twice is complained of once. */
    private final Set<String> problems = new LinkedHashSet<>();

    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean refusedByStrictness;

    void put(ConfigKey known, RawSetting value) {
        // Taken out first, so that the order is that of the value that counts.
        given.remove(known);
        given.put(known, value);
    }

    void problem(String text) {
        problems.add(text);
    }

    void warn(String text) {
        warnings.add(text);
    }

    /** Tells what a person may not expect of a line. */
    void warnOfNote(RawSetting line) {
        if (!line.note().isEmpty()) {
            warn(line.place() + line.hint().replaceFirst(";", ":"));
        }
    }

    /**
     * Complains, or only warns where {@code config.strict} is false, of what ZooKeeper starts with.
     * For when every source has been read.
     */
    void refuseIfStrict(String text) {
        if (get(OwnKeys.STRICT)) {
            problem(text);
            refusedByStrictness = true;
        } else {
            warn(text);
        }
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    /** How to start in spite of what is only refused by strictness; empty where nothing is. */
    String advice() {
        return refusedByStrictness
                ? "To start anyway, with a warning for each such line, set "
                        + KeyCatalog.variable(OwnKeys.STRICT.names().key())
                        + "=false"
                : "";
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    Map<ConfigKey, RawSetting> all() {
        return given;
    }

    boolean has(ConfigKey known) {
        return given.containsKey(known);
    }

    /**
     * The value, or the fallback where it was not given, or was given wrongly and is complained of.
     */
    <T> T get(Applied<T> key) {
        RawSetting value = given.get(key);
        if (value == null) {
            return key.fallback();
        }
        try {
            return key.values().parse().apply(value.value());
        } catch (IllegalArgumentException e) {
            return otherwise(key, value, value.mistake(e));
        }
    }

    /** What becomes of text that is no right value. */
    private <T> T otherwise(Applied<T> key, RawSetting value, String mistake) {
        Values.Otherwise<T> otherwise = key.values().otherwise();
        String expected = "; expected " + key.values().allowed() + example(key);
        if (otherwise != null && otherwise.text().test(value.value())) {
            warn(say(key, otherwise.effect() + ", as in ZooKeeper" + expected));
            return otherwise.value();
        }
        if (otherwise == null && key.names().property() != ConfigKey.Property.NONE) {
            warn(say(key, mistake + "; the default is used" + expected));
        } else {
            problems.add(say(key, mistake + expected + value.hint()));
        }
        return key.fallback();
    }

    /** A sentence about a key that was given: where, what, and the text. */
    String say(ConfigKey key, String text) {
        RawSetting value = given.get(key);
        return value.place() + "=" + value.shown() + ": " + text;
    }

    private static String example(Applied<?> key) {
        return switch (key.fallback()) {
            case Integer number when number >= 0 -> "; the default is " + number;
            case Long number when number >= 0 -> "; the default is " + number;
            case null, default -> "";
        };
    }

    /** What was given and counts, for people, without secrets. */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        given.forEach((known, value) -> {
            if (known instanceof Applied<?> applied && isRight(applied, value)) {
                lines.add(
                        known.names().key()
                                + " = "
                                + value.shown()
                                + "   ("
                                + value.origin()
                                + ")");
            }
        });
        return lines;
    }

    private static boolean isRight(Applied<?> key, RawSetting value) {
        try {
            Object _ = key.values().parse().apply(value.value());
            return true;
        } catch (IllegalArgumentException e) {
            // A warning said what counts instead.
            return false;
        }
    }
}
