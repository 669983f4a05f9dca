package zabra.peer.tenant;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.peer.load.Accounting;

/**
 * The stored form of the limits: one line for each, such as {@code batch path=/batch requests=500}.
 * In values, a space is {@code %20} and a percent sign is {@code %25}. Edits keep lines that this
 * release cannot read.
 */
public final class LimitText {
    /** The znode that has the text. */
    public static final String PATH = "/zookeeper/limits";

    /**
     * {@link #PATH} is created with this znode's ACL, for servers that do not protect it. A
     * stricter one would not help, because who may write the parent can replace the child.
     */
    public static final String PARENT = "/zookeeper";

    private static final int RULES_MAX = 100;

    private LimitText() {}

    /** The valid rules. Each other line is reported, and has no effect. */
    public static List<LimitRule> parse(String text, Consumer<String> problems) {
        List<String> lines = lines(text).limit(RULES_MAX + 1).toList();
        List<LimitRule> rules = new ArrayList<>();
        Set<String> names = new TreeSet<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                checkCount(i + 1);
                LimitRule rule = rule(lines.get(i));
                if (!names.add(rule.name())) {
                    throw new IllegalArgumentException("the name is used twice");
                }
                rules.add(rule);
            } catch (IllegalArgumentException e) {
                problems.accept(
                        Accounting.cut(
                                "the limit "
                                        + name(lines.get(i))
                                        + " is ignored: "
                                        + e.getMessage()));
            }
        }
        return rules;
    }

    private static LimitRule rule(String line) {
        Map<String, String> fields = new TreeMap<>();
        String[] words = line.split(" +", RULES_MAX);
        for (int i = 1; i < words.length; i++) {
            String[] field = words[i].split("=", 2);
            if (field.length < 2 || fields.containsKey(field[0])) {
                throw new IllegalArgumentException("expected key=value, and each key once");
            }
            fields.put(field[0], field[1].replace("%20", " ").replace("%25", "%"));
        }
        return LimitRule.of(words[0], fields);
    }

    public static String line(LimitRule rule) {
        StringBuilder line = new StringBuilder(rule.name());
        rule.fields()
                .forEach((key, value) ->
                        line.append(' ')
                                .append(key)
                                .append('=')
                                .append(value.replace("%", "%25").replace(" ", "%20")));
        return line.toString();
    }

    /**
     * Adds a rule, or replaces the one with its name.
     *
     * @throws IllegalArgumentException if there would be too many
     */
    public static String with(String text, LimitRule rule) {
        String changed = without(text, rule.name()) + line(rule) + "\n";
        checkCount(lines(changed).count());
        return changed;
    }

    public static String without(String text, String name) {
        return lines(text)
                .filter(line -> !name(line).equals(name))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    public static boolean has(String text, String name) {
        return lines(text).anyMatch(line -> name(line).equals(name));
    }

    private static void checkCount(long count) {
        if (count > RULES_MAX) {
            throw new IllegalArgumentException("there can be at most " + RULES_MAX + " limits");
        }
    }

    private static Stream<String> lines(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty());
    }

    private static String name(String line) {
        return line.split(" ", 2)[0];
    }
}
