package zabra.tools.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import zabra.json.EditedLines;
import zabra.peer.access.RuleText;

/** Reads a file of rules as an editor has saved it. */
public final class RuleFile {
    /** The widest encoding has four bytes for a character. */
    private static final long FILE_BYTES_MAX = 4L * RuleText.BYTES_MAX;

    private static final Pattern HIDDEN_HEADING = Pattern.compile("#+\\s*\\[[\\w.-]+](\\s.*)?");

    private RuleFile() {}

    /** Returns valid rules, whose lines have the numbers that they have in the file. */
    public static String read(Path file) throws IOException {
        if (Files.isRegularFile(file) && Files.size(file) > FILE_BYTES_MAX) {
            throw tooLong(file);
        }
        StringBuilder text = new StringBuilder();
        try (EditedLines lines = EditedLines.open(file)) {
            int count = 0;
            while (lines.peek() != EditedLines.END && text.length() <= RuleText.BYTES_MAX) {
                String place = file + ": line " + lines.number() + ": ";
                String line =
                        lines.next()
                                .orElseThrow(() -> new IOException(place + lines.wrongEncoding()));
                text.append("\n".repeat(Math.max(0, lines.number() - count - 1)))
                        .append(line)
                        .append('\n');
                count = lines.number();
            }
        }
        String rules = text.toString();
        // The znode has one more byte for each line.
        if (rules.getBytes(StandardCharsets.UTF_8).length + rules.lines().count()
                > RuleText.BYTES_MAX) {
            throw tooLong(file);
        }
        try {
            RuleText.parse(rules);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        return rules;
    }

    /**
     * Names each heading that is a comment although lines of its block are not. Those lines belong
     * to the block before, so the clients of both blocks get the permissions of both.
     */
    public static List<String> warnings(String rules) {
        List<String> warnings = new ArrayList<>();
        int number = 0;
        int hiddenHeading = 0;
        boolean blockHasLines = false;
        for (String line : rules.lines().toList()) {
            number++;
            if (line.startsWith("[")) {
                hiddenHeading = 0;
                blockHasLines = false;
            } else if (blockHasLines && HIDDEN_HEADING.matcher(line).matches()) {
                hiddenHeading = number;
            } else if (line.matches("(client|subtree|znode)\\b.*")) {
                if (hiddenHeading > 0) {
                    warnings.add(
                            "line %d belongs to the block before line %d, because that heading is a comment. To switch a block off, put # before each of its lines"
                                    .formatted(number, hiddenHeading));
                }
                hiddenHeading = 0;
                blockHasLines = true;
            }
        }
        return warnings;
    }

    private static IOException tooLong(Path file) {
        return new IOException(
                file
                        + " is too long. Its bytes in UTF-8 and its number of lines may add up to"
                        + " at most "
                        + RuleText.BYTES_MAX
                        + ". Remove comments, or join blocks");
    }
}
