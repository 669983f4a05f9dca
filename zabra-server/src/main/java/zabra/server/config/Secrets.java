package zabra.server.config;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Masks passwords and other secrets before settings are shown. */
public final class Secrets {
    public static final String MASK = "***";
    private static final String WORD =
            "(?i)(pass(word|wd|phrase)|secret|superdigest|administrators|credential)";

    /** The file that holds a password is no secret. */
    private static final Pattern NAME = Pattern.compile(WORD + "(?!path)");

    /** A comment behind a value is a part of the value. A URL may have a login or a token. */
    private static final Pattern FREE_TEXT = Pattern.compile("(\\s|#|://).*", Pattern.DOTALL);

    /** The keys that have a number or a label in their name. */
    private static final Pattern INDEXED =
            Pattern.compile(
                    "(server|group|weight)\\.\\d+|(zookeeper\\.)?(authProvider|superUser)\\.\\w+");

    /** The properties of the JVM and of the launcher that describe the installation. */
    private static final Pattern HARMLESS_PROPERTY =
            Pattern.compile(
                    """
                    java\\.(class\\.(path|version)|home|io\\.tmpdir|library\\.path|vendor)
                    | java\\.((runtime|vm)\\.)?(specification\\.)?(info|name|vendor|version)
                    | java\\.version\\.date | os\\.(arch|name|version) | (file|line|path)\\.separator
                    | (file|native|stderr|stdin|stdout|sun\\.jnu)\\.encoding
                    | user\\.(country|dir|home|language|name|timezone)
                    | com\\.sun\\.management\\.jmxremote\\.(authenticate|local\\.only|port|ssl)
                    | zookeeper\\.log\\.(dir|file)
                    """,
                    Pattern.COMMENTS);

    /** A value gets a password if a comment follows it, or if its line ends with a backslash. */
    private static final Pattern IN_VALUE =
            Pattern.compile(
                    "(" + WORD + "(?!path)\\w*+)(?:[=\\s]|:(?!\\d+:\\d)).*", Pattern.DOTALL);

    private Secrets() {}

    /**
     * The value of a system property if it is known to be harmless, and otherwise a mask. No list
     * of secret names could know the properties of all agents and libraries.
     */
    public static String property(String name, String value) {
        return HARMLESS_PROPERTY.matcher(name).matches() ? value : ofKey(name, value);
    }

    private static String ofKey(String name, String value) {
        return isKnown(name) ? withoutFreeText(setting(name, value)) : MASK;
    }

    private static boolean isKnown(String name) {
        return KeyCatalog.named(name) != null || INDEXED.matcher(name).matches();
    }

    /** A value up to its first comment, or up to the host of a URL. */
    public static String withoutFreeText(String value) {
        return FREE_TEXT.matcher(compact(value)).replaceFirst("$1" + MASK);
    }

    private static String compact(String list) {
        return list.replaceAll(",\\s+", ",");
    }

    /** The value of a setting as messages show it. */
    static String setting(String name, String value) {
        return isSecret(name) ? MASK : IN_VALUE.matcher(value).replaceFirst("$1=" + MASK);
    }

    private static boolean isSecret(String name) {
        ConfigKey known = KeyCatalog.named(name);
        return (known instanceof ConfigKey.Applied<?> applied
                        && applied.has(ConfigKey.Trait.SECRET))
                || NAME.matcher(name).find();
    }

    /** The text of a configuration file, with a mask for all that is not known to be harmless. */
    static String file(String text) throws IOException {
        StringBuilder shown = new StringBuilder(text.length());
        for (String line : ConfigFile.lines(text)) {
            String end = line.endsWith("\n") || line.endsWith("\r") ? "\n" : "";
            shown.append(masked(line).map(mask -> mask + end).orElse(line));
        }
        return shown.toString();
    }

    /** Empty if the whole line is harmless. */
    private static Optional<String> masked(String line) throws IOException {
        if (ConfigFile.isComment(line)) {
            return Optional.of("# " + MASK);
        }
        return ConfigFile.entry(line).flatMap(entry -> masked(entry.name(), entry.value()));
    }

    private static Optional<String> masked(String name, String value) {
        if (value.isEmpty() && !isKnown(name)) {
            // A password on a line of its own looks like a key.
            return Optional.of(MASK);
        }
        String shown = ofKey(name, value);
        return shown.equals(compact(value)) ? Optional.empty() : Optional.of(name + "=" + shown);
    }
}
