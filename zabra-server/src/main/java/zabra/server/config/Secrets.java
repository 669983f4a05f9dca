package zabra.server.config;

import java.io.IOException;
import java.util.regex.Pattern;

/** Masks passwords and other secrets before settings are shown. */
public final class Secrets {
    private static final String MASK = "***";
    private static final String WORD =
            "(?i)(pass(word|wd|phrase)|secret|superdigest|administrators|credential)";

    /** The file that holds a password is no secret. */
    private static final Pattern NAME = Pattern.compile(WORD + "(?!path)");

    /** A setting within a longer text, such as a command line. */
    private static final Pattern WITHIN =
            Pattern.compile("([\\w.-]*" + WORD + "(?!path)[\\w.-]*=)[^\\s,;]+");

    /** A comment has no syntax, so all that follows such a word may be a secret. */
    private static final Pattern IN_COMMENT =
            Pattern.compile("(" + WORD + "(?!path)\\w*+)[^\r\n]+");

    /** A value gets a password if a comment follows it, or if its line ends with a backslash. */
    private static final Pattern IN_VALUE =
            Pattern.compile(
                    "(" + WORD + "(?!path)\\w*+)(?:[=\\s]|:(?!\\d+:\\d)).*", Pattern.DOTALL);

    private Secrets() {}

    /** A setting's value, or what is shown in its place. */
    public static String value(String name, String value) {
        return isSecret(name) ? MASK : WITHIN.matcher(value).replaceAll("$1" + MASK);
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

    /** The text of a configuration file, with comments and with secrets masked. */
    static String file(String text) throws IOException {
        StringBuilder shown = new StringBuilder(text.length());
        boolean secretGoesOn = false;
        for (String line : ConfigFile.lines(text)) {
            if (ConfigFile.isComment(line)) {
                String masked =
                        secretGoesOn ? "" : IN_COMMENT.matcher(line).replaceFirst("$1=" + MASK);
                shown.append(masked);
                secretGoesOn = !masked.equals(line) && line.stripTrailing().endsWith("\\");
            } else {
                shown.append(entry(line));
                secretGoesOn = false;
            }
        }
        return shown.toString();
    }

    private static String entry(String line) throws IOException {
        String name = ConfigFile.key(line);
        String masked = isSecret(name) ? name + "=" + MASK : setting(name, line.stripTrailing());
        return masked.equals(line.stripTrailing()) ? line : masked + "\n";
    }
}
