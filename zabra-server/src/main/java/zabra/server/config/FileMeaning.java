package zabra.server.config;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reduces a file to the part that has an effect. Configuration management rewrites comments and
 * reorders lines, which changes nothing for a server. Text that is not understood stays as it is.
 */
final class FileMeaning {
    private static final String QUOTED = "'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"";

    /** A comment, an assignment without commands, or any other statement of a shell. */
    private static final Pattern STATEMENT =
            Pattern.compile(
                    "#[^\n]*+|(?<export>export[ \t]++)?(?<name>\\w++)="
                            + "(?<value>(?:'[^']*+'|\"[^\"`\\\\(]*+\"|[^\\s\"'`\\\\;&|<>()]++)*+)"
                            + "(?:[ \t]++(?:#[^\n]*+)?)?(?=\n|\\z)"
                            + "|(?<other>(?=\\S)(?:"
                            + QUOTED
                            + "|\\\\.|[^\n])++)",
                    Pattern.DOTALL);

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?[#!]?(\\w+)");

    private static final Pattern JAAS_TOKEN =
            Pattern.compile(
                    "//[^\n]*+|/\\*.*?\\*/|(" + QUOTED + "|[{};=]|[^\\s{};=\"'/]++|\\S)",
                    Pattern.DOTALL);

    private FileMeaning() {}

    /**
     * Neighbouring assignments may change places, unless one of them uses or replaces the other.
     */
    static String ofEnvironment(String text) {
        List<Object> parts = new ArrayList<>();
        Map<String, String> values = new TreeMap<>();
        Matcher statement = STATEMENT.matcher(text);
        while (statement.find()) {
            if (statement.group("other") != null) {
                parts.addAll(List.of(values.toString(), statement.group("other").stripTrailing()));
                values.clear();
            } else if (statement.group("name") != null) {
                String name = statement.group("name");
                String value = statement.group("value");
                // A value stands for the values that it uses, as they are at this line.
                List<String> used =
                        VARIABLE.matcher(value)
                                .results()
                                .map(variable -> values.getOrDefault(variable.group(1), ""))
                                .toList();
                boolean exported =
                        statement.group("export") != null
                                || values.getOrDefault(name, "").startsWith("+");
                values.put(name, (exported ? "+" : "-") + value + "\0" + used.hashCode());
            }
        }
        return parts + values.toString();
    }

    /** The sections, and the options of a module, may change places. */
    static String ofJaas(String text) {
        List<String> tokens =
                JAAS_TOKEN
                        .matcher(text)
                        .results()
                        .map(token -> token.group(1))
                        .filter(Objects::nonNull)
                        .toList();
        Map<String, List<Object>> sections = new TreeMap<>();
        List<Object> section = new ArrayList<>();
        Map<String, String> options = new TreeMap<>();
        Iterator<String> rest = tokens.iterator();
        while (rest.hasNext()) {
            String token = rest.next();
            if (token.equals("=") && !section.isEmpty() && rest.hasNext()) {
                options.put(section.removeLast().toString(), rest.next());
                continue;
            }
            section.add(token);
            if (token.equals(";")) {
                section.add(options.toString());
                options.clear();
                if (section.contains("}")) {
                    sections.computeIfAbsent(section.getFirst().toString(), _ -> new ArrayList<>())
                            .add(List.copyOf(section));
                    section.clear();
                }
            }
        }
        return List.of(sections, section, options).toString();
    }
}
