package zabra.interop.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a shell came to, without what is different each time, or different on purpose.
 *
 * @param events of watches, which the reference prints when it likes; sorted
 */
record Transcript(int exitCode, List<String> out, List<String> err, List<String> events) {
    private static final List<Pattern> VARIABLE =
            List.of(
                    Pattern.compile("(?<=^[cm]time = ).*"),
                    Pattern.compile("(?<=^[cmp]Zxid = 0x)[0-9a-f]+"),
                    Pattern.compile("(?<= zxid: )\\d+"),
                    Pattern.compile("(?<=ephemeralOwner = 0x)1[0-9a-f]{10,}"),
                    Pattern.compile("127\\.0\\.0\\.1:\\d+$"));

    /** What only one of the shells says; docs/reference/differences.md has the reasons. */
    private static final List<Pattern> OWN =
            List.of(
                    // The meaning of options behind a command's usage, and our own command.
                    Pattern.compile("^ -.*"),
                    Pattern.compile("^\\thelp .*"),
                    // The reference says it twice, in two ways.
                    Pattern.compile("^KeeperErrorCode = InvalidACL.*"),
                    Pattern.compile("^First error: .*"),
                    // The reference's own libraries.
                    Pattern.compile("^WARNING: .*"),
                    Pattern.compile(""));

    /** A class's name before a message, and what the reference says of a default, but not does. */
    private static final Pattern WRONG =
            Pattern.compile(
                    "^org\\.apache\\.commons\\.cli\\.\\w+: |(?<=default is PERSISTENT)_RECURSIVE");

    /**
     * Matches the heading of an event, or the event, with the line break on each side. The
     * reference prints both from another thread, so each can appear in the middle of an answer.
     */
    private static final Pattern EVENT = Pattern.compile("\\n(?:WATCHER::|(WatchedEvent .*))\\n");

    static Transcript of(int exitCode, String out, String err) {
        List<String> events =
                EVENT.matcher(out)
                        .results()
                        .filter(match -> match.group(1) != null)
                        .flatMap(match -> readable(match.group(1)).stream())
                        .sorted()
                        .toList();
        String answers = EVENT.matcher(out).replaceAll("");
        return new Transcript(exitCode, readable(answers), readable(err), events);
    }

    /** With one command, the reference may exit before or after it prints that it is connected. */
    Transcript withoutConnected() {
        List<String> others =
                events.stream()
                        .filter(event -> !event.contains("SyncConnected type:None"))
                        .toList();
        return new Transcript(exitCode, out, err, others);
    }

    private static List<String> readable(String output) {
        List<String> readable = new ArrayList<>();
        for (String line : output.lines().toList()) {
            if (OWN.stream().noneMatch(each -> each.matcher(line).matches())) {
                String text = WRONG.matcher(line).replaceAll("");
                for (Pattern each : VARIABLE) {
                    text = each.matcher(text).replaceAll("…");
                }
                readable.add(text);
            }
        }
        return readable;
    }

    /** Where this one leaves another, with the lines before; empty where both are the same. */
    List<String> differences(Transcript other) {
        List<String> found = new ArrayList<>();
        if (exitCode != other.exitCode) {
            found.add("exit code " + exitCode + ", not " + other.exitCode);
        }
        compare("stdout", out, other.out, found);
        compare("stderr", err, other.err, found);
        compare("events", events, other.events, found);
        return found;
    }

    private static void compare(
            String what, List<String> lines, List<String> others, List<String> found) {
        int same = 0;
        while (same < Math.min(lines.size(), others.size())
                && lines.get(same).equals(others.get(same))) {
            same++;
        }
        if (same < Math.max(lines.size(), others.size())) {
            found.add(what + " has " + part(lines, same) + ", not " + part(others, same));
        }
    }

    private static List<String> part(List<String> lines, int at) {
        return lines.subList(Math.max(0, at - 3), Math.min(lines.size(), at + 3));
    }
}
