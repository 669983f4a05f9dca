package zabra.server.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import zabra.server.config.ConfigKey.Applied;

/**
 * The configured value of each key; later sources override earlier ones. It collects errors, so
 * that an operator sees them all at once.
 */
final class Settings {
    private final Map<ConfigKey, RawSetting> given = new LinkedHashMap<>();

    /** A set, so that a value that is read twice is reported once. */
    private final Set<String> problems = new LinkedHashSet<>();

    private final Map<String, ConfigWarning> warnings = new LinkedHashMap<>();
    private final Map<String, ConfigRisk> risks = new LinkedHashMap<>();
    private final List<RawSetting> unknown = new ArrayList<>();
    private final Map<ConfigKey, RawSetting> inFile = new LinkedHashMap<>();
    private final Map<String, String> mistakes = new LinkedHashMap<>();

    /** Maps each warning that names a danger to the ignored line that causes the warning. */
    private final Map<String, RawSetting> endangering = new LinkedHashMap<>();

    /** Maps the message for each protection that cannot apply to the line that asks for it. */
    private final Map<String, RawSetting> unapplied = new LinkedHashMap<>();

    private boolean refusedByStrictness;
    private ConfigException.Kind problemKind = ConfigException.Kind.SETTING;

    /** Remembers a line of the file, even if another source overrides the line. */
    void noteLine(ConfigKey known, RawSetting line) {
        inFile.put(known, line);
    }

    Map<ConfigKey, RawSetting> inFile() {
        return inFile;
    }

    /** Remembers a wrong line with which a server still starts, as ZooKeeper does. */
    void noteMistake(RawSetting line, String text) {
        mistakes.put(line.setting(), text);
    }

    /** The messages by the text of their lines. */
    Map<String, String> mistakes() {
        return mistakes;
    }

    void put(ConfigKey known, RawSetting value) {
        // Taken out first, so that the order is that of the value that counts.
        given.remove(known);
        given.put(known, value);
    }

    void problem(String text) {
        problems.add(text);
    }

    /** The origin of the first problem, if that is a line with an unknown key; otherwise empty. */
    String firstOrigin() {
        String first = problems.stream().findFirst().orElse("");
        return unknown.stream()
                .map(RawSetting::origin)
                .filter(origin -> first.startsWith(origin + ":"))
                .findFirst()
                .orElse("");
    }

    void problem(ConfigException.Kind kind, String text) {
        if (problems.isEmpty()) {
            problemKind = kind;
        }
        problem(text);
    }

    /** The kind of the first problem. */
    ConfigException.Kind problemKind() {
        return problemKind;
    }

    /** Remembers a line with an unknown key, which may explain why another key is missing. */
    void noteUnknown(RawSetting line) {
        unknown.add(line);
    }

    /** Says that a required key is missing. It names the line that misspells the key, if any. */
    String missing(ConfigKey key, Object example) {
        String name = key.names().key();
        return unknown.stream()
                .filter(line -> name.equals(KeySuggestion.to(line.name(), KeyCatalog.names())))
                .findFirst()
                .map(line ->
                        line.origin()
                                + ": "
                                + name
                                + " is not set; change "
                                + line.name()
                                + " to "
                                + name)
                .orElse(name + " is not set; add a line such as " + name + "=" + example);
    }

    /** Whether the key has an invalid value, which {@link #get} reports. */
    boolean isInvalid(Applied<?> key) {
        return has(key) && !isValid(key, given.get(key));
    }

    void warn(ConfigWarning.Kind kind, String subject, String text) {
        warnings.put(text, new ConfigWarning(kind, subject));
    }

    /** Warns of a key, with its origin, name and value before the text. */
    void warn(ConfigWarning.Kind kind, ConfigKey key, String text) {
        warn(kind, setting(key), say(key, text));
    }

    /** See {@link RawSetting#setting}. */
    String setting(ConfigKey key) {
        return has(key) ? given.get(key).setting() : key.names().key();
    }

    /** Warns with the line's note, if it has one. */
    void warnOfNote(RawSetting line) {
        if (!line.note().isEmpty()) {
            warn(
                    ConfigWarning.Kind.SYNTAX,
                    line.setting(),
                    line.place() + line.hint().replaceFirst(";", ":"));
        }
    }

    /**
     * Reports an error, or a warning if {@code config.strict} is false. Call it after all sources
     * are read.
     */
    void refuseIfStrict(RawSetting line, String text, boolean byDefault) {
        if (Objects.requireNonNullElse(get(BasicKeys.STRICT), byDefault)) {
            problem(text);
            refusedByStrictness = true;
        } else {
            warn(ConfigWarning.Kind.UNKNOWN_KEY, line.name(), withDanger(line, text));
        }
    }

    /** Puts the danger of an ignored line before its warning, and remembers the line. */
    String withDanger(RawSetting line, String warning) {
        return withDanger(Danger.ofName(line.name()), line, warning);
    }

    String withDanger(Danger danger, RawSetting line, String warning) {
        String text = danger.before(warning);
        endangering.put(text, line);
        return text;
    }

    /**
     * Removes the danger from the warnings about these lines. Call it after all sources are read.
     */
    void dropDangers(Predicate<RawSetting> harmless) {
        UnaryOperator<String> calm =
                text ->
                        endangering.containsKey(text) && harmless.test(endangering.get(text))
                                ? Danger.without(text)
                                : text;
        rename(warnings, calm);
        rename(risks, calm);
    }

    /** Remembers a line that asks for a protection, and cannot apply. */
    void noteUnapplied(RawSetting line, String text) {
        unapplied.put(text, line);
    }

    /** The same, with a warning for the readers that do not refuse the line. */
    void warnOfUnapplied(ConfigRisk risk, RawSetting line, String text) {
        noteUnapplied(line, text);
        warnOfRisk(risk, line.setting(), withDanger(Danger.MORE_CLIENTS, line, text));
    }

    /** Reports those lines as errors, whatever {@code config.strict} is. Call it last. */
    void refuseUnapplied(Predicate<RawSetting> harmless) {
        unapplied.forEach((text, line) -> {
            if (!harmless.test(line)) {
                problem(text);
                refusedByStrictness = false;
            }
        });
    }

    private static <V> void rename(Map<String, V> byText, UnaryOperator<String> change) {
        Map<String, V> old = new LinkedHashMap<>(byText);
        byText.clear();
        old.forEach((text, value) -> byText.put(change.apply(text), value));
    }

    /** Whether the key has the value that this text gives. */
    <T> boolean hasValue(Applied<T> key, String text) {
        try {
            return !isInvalid(key) && Objects.equals(key.values().parse().apply(text), get(key));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    void warnOfRisk(ConfigRisk risk, String subject, String text) {
        warn(ConfigWarning.Kind.UNSAFE, subject, text);
        risks.put(text, risk);
    }

    Map<String, ConfigRisk> risks() {
        return risks;
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    /** How to turn strict mode off; empty if it refused nothing. */
    String advice() {
        return refusedByStrictness
                ? "To start anyway, with a warning for each such line, set "
                        + KeyCatalog.variable(BasicKeys.STRICT.names().key())
                        + "=false"
                : "";
    }

    Map<String, ConfigWarning> warningsByText() {
        return warnings;
    }

    Map<ConfigKey, RawSetting> all() {
        return given;
    }

    boolean has(ConfigKey known) {
        return given.containsKey(known);
    }

    /** The value, or the default if it is missing or invalid. Invalid values are reported. */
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

    /** Reports an invalid value, and returns its substitute. */
    private <T> T otherwise(Applied<T> key, RawSetting value, String mistake) {
        Values.Otherwise<T> otherwise = key.values().otherwise();
        String expected = "; expected " + key.values().allowed() + example(key);
        // ZooKeeper's manual allows a negative number for "off".
        if (otherwise == null || !value.value().matches("-\\d+")) {
            noteMistake(value, say(key, mistake + expected + value.hint()));
        }
        if (otherwise != null && otherwise.text().test(value.value())) {
            String text = say(key, otherwise.effect() + ", as in ZooKeeper" + expected);
            if (ProtectionKeys.opens(key, value.value(), otherwise.value())) {
                warnOfUnapplied(
                        ConfigRisk.MISSPELT_PROTECTION,
                        value,
                        say(
                                key,
                                "this value would count as "
                                        + otherwise.value()
                                        + ", and let more clients in"
                                        + expected
                                        + value.hint()));
            } else if (ProtectionKeys.isMisspeltSwitch(key, value.value())) {
                warnOfRisk(
                        ConfigRisk.MISSPELT_PROTECTION,
                        value.setting(),
                        Danger.ofName(key.names().key()).before(text));
            } else {
                warn(ConfigWarning.Kind.OTHER_VALUE, value.setting(), text);
            }
            return otherwise.value();
        }
        if (otherwise == null && key.names().property() != ConfigKey.Property.NONE) {
            String text = say(key, mistake + "; the default is used" + expected);
            warn(
                    ConfigWarning.Kind.OTHER_VALUE,
                    value.setting(),
                    Danger.ofName(key.names().key()).before(text));
        } else {
            problems.add(say(key, mistake + expected + value.hint()));
        }
        return key.fallback();
    }

    /** Prefixes a message with the key's origin, name and value. */
    String say(ConfigKey key, String text) {
        RawSetting value = given.get(key);
        // A server line can set a port without its key.
        return (value == null ? key.names().key() : value.place() + "=" + value.shown())
                + ": "
                + text;
    }

    private static String example(Applied<?> key) {
        return switch (key.fallback()) {
            case Integer number when number >= 0 -> "; the default is " + number;
            case Long number when number >= 0 -> "; the default is " + number;
            case null, default -> "";
        };
    }

    /** The applied settings, without secrets. */
    List<AppliedSetting> applied() {
        List<AppliedSetting> all = new ArrayList<>();
        given.forEach((known, value) -> {
            if (known instanceof Applied<?> applied && isValid(applied, value)) {
                all.add(
                        new AppliedSetting(
                                known.names().key(),
                                value.shown(),
                                value.origin(),
                                value.isFlag()));
            }
        });
        return all;
    }

    private static boolean isValid(Applied<?> key, RawSetting value) {
        try {
            Object _ = key.values().parse().apply(value.value());
            return true;
        } catch (IllegalArgumentException e) {
            // A warning said what counts instead.
            return false;
        }
    }
}
