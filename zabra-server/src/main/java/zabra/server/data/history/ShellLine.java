package zabra.server.data.history;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import zabra.protocol.Printable;

/** Builds a command of {@code zabra} that a user can paste into a shell. */
public final class ShellLine {
    private final List<String> words;

    /** Begins as this process was started, because the image has no command {@code zabra}. */
    public ShellLine(String command) {
        this(List.of(ProcessHandle.current().info().arguments().orElse(new String[0])), command);
    }

    /**
     * @param started the arguments of this JVM
     */
    ShellLine(List<String> started, String command) {
        if (started.indexOf("@/zabra") == 0) {
            words = new ArrayList<>(List.of("java", "@/zabra"));
        } else if (started.indexOf("@/app/java.args") == 0) {
            words = new ArrayList<>(List.of("java", "@/app/java.args", "zabra.cli.Main"));
        } else {
            words = new ArrayList<>(List.of("zabra"));
        }
        words.add(command);
    }

    public ShellLine add(Object... more) {
        for (Object word : more) {
            words.add(word.toString());
        }
        return this;
    }

    @Override
    public String toString() {
        return words.stream().map(ShellLine::quoted).collect(Collectors.joining(" "));
    }

    private static String quoted(String word) {
        return word.matches("[\\w@%+=:,./-]+")
                ? word
                : word.codePoints()
                        .mapToObj(ShellLine::inQuotes)
                        .collect(Collectors.joining("", "'", "'"));
    }

    /**
     * Terminals and pages show an invisible character as an escape, which no shell reads. So printf
     * writes that character. A shell would drop a line break that printf writes.
     */
    private static String inQuotes(int codePoint) {
        String character = Character.toString(codePoint);
        if (codePoint == '\n' || Printable.line(character).equals(character)) {
            return character.replace("'", "'\\''");
        }
        StringBuilder octal = new StringBuilder();
        for (byte each : character.getBytes(StandardCharsets.UTF_8)) {
            octal.append("\\%03o".formatted(each));
        }
        return "'\"$(printf '" + octal + "')\"'";
    }
}
