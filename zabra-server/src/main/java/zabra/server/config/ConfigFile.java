package zabra.server.config;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads Java property syntax with line numbers. {@link Properties} alone loses the position of a
 * key, and its duplicates.
 */
final class ConfigFile {
    /** A single backslash that was probably not meant as an escape. */
    private static final Pattern LOST_BACKSLASH =
            Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*\\\\(?!u[0-9a-fA-F]{4})[\\w.-]");

    private static final String BACKSLASHES =
            "a single backslash is dropped in this kind of file: write / or \\\\";
    private static final Pattern LINE = Pattern.compile("[^\r\n]*(?:\r\n|\r|\n)|[^\r\n]+$");
    private static final Pattern SEPARATOR = Pattern.compile("[=:]");
    private static final Pattern QUOTED = Pattern.compile("([\"']).*\\1");
    private static final Pattern REMARK = Pattern.compile("\\s(#|//)");

    private ConfigFile() {}

    /** The entries in order, repeated ones included. */
    static List<RawSetting> read(Path file) throws IOException {
        TextFile read = TextFile.read(file);
        return parse(read.text(), file.toString(), read.hasMark());
    }

    /**
     * @param hasMark whether ZooKeeper takes a byte-order mark for a part of the first line
     * @throws IllegalArgumentException for a malformed unicode escape, with its line
     */
    private static List<RawSetting> parse(String text, String fileName, boolean hasMark)
            throws IOException {
        List<RawSetting> entries = new ArrayList<>();
        int number = 1;
        for (String line : lines(text)) {
            entryTo(entries, line, fileName + ":" + number, hasMark && number == 1);
            number += (int) LINE.matcher(line).results().count();
        }
        return entries;
    }

    /** The lines with their terminators; continued lines are joined. */
    static List<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder logical = new StringBuilder();
        Matcher physical = LINE.matcher(text);
        while (physical.find()) {
            String line = physical.group();
            boolean comment = logical.isEmpty() && isComment(line);
            logical.append(line);
            if (comment || !continues(line)) {
                lines.add(logical.toString());
                logical.setLength(0);
            }
        }
        if (!logical.isEmpty()) {
            lines.add(logical.toString());
        }
        return lines;
    }

    /** The key that such a line sets; empty for none. */
    static String key(String line) throws IOException {
        return entry(line).map(RawSetting::name).orElse("");
    }

    /** What such a line sets; empty for a blank line or a comment. */
    static Optional<RawSetting> entry(String line) throws IOException {
        List<RawSetting> entries = new ArrayList<>();
        entryTo(entries, line, "", false);
        return entries.stream().findFirst();
    }

    private static void entryTo(
            List<RawSetting> entries, String logical, String origin, boolean behindMark)
            throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(logical));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    origin + ": " + e.getMessage().replaceFirst("\\.$", "") + ": " + BACKSLASHES,
                    e);
        }
        for (String name : properties.stringPropertyNames()) {
            String value = properties.getProperty(name).trim();
            entries.add(
                    new RawSetting(
                            name.trim(),
                            value,
                            origin,
                            note(logical, name, value),
                            behindMark,
                            false));
        }
    }

    /** Describes likely syntax mistakes in the line. */
    private static String note(String logical, String name, String value) {
        String entry = name + value;
        List<String> notes = new ArrayList<>();
        // "tickTime 2000" is a setting, too.
        if (!SEPARATOR.matcher(logical).find() && KeyCatalog.named(name) == null) {
            notes.add("a comment begins with #");
        }
        if (LOST_BACKSLASH.matcher(logical).find()) {
            notes.add(BACKSLASHES);
        }
        if (REMARK.matcher(entry).find()) {
            notes.add("the comment became a part of the value; put it on a line of its own");
        }
        if (QUOTED.matcher(value).matches()) {
            notes.add("the quotes became a part of the value; remove them");
        }
        if (TextFile.NON_BREAKING_BLANK.matcher(entry).find()) {
            notes.add("it contains a non-breaking space; replace it by an ordinary one");
        } else if (entry.chars().anyMatch(letter -> letter > 0x7e)) {
            notes.add("letters beyond ASCII are read as Latin-1, as in ZooKeeper");
        }
        return String.join("; ", notes);
    }

    static boolean isComment(String line) {
        String text = line.stripLeading();
        return text.startsWith("#") || text.startsWith("!");
    }

    /** Whether the line ends in an odd number of backslashes. */
    private static boolean continues(String line) {
        int end = line.length();
        while (end > 0 && "\r\n".indexOf(line.charAt(end - 1)) >= 0) {
            end--;
        }
        int first = end;
        while (first > 0 && line.charAt(first - 1) == '\\') {
            first--;
        }
        return (end - first) % 2 == 1;
    }
}
