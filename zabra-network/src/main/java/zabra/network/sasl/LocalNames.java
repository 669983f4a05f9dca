package zabra.network.sasl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The rules that make a short name of a Kerberos principal, in the form of {@code auth_to_local} in
 * {@code krb5.conf}: {@code RULE:[2:$1@$0](hb.+@EXAMPLE\.COM)s/@.+//} or {@code DEFAULT}. The first
 * rule that fits decides. Immutable.
 */
public final class LocalNames {
    /** A principal of the default realm is called by its first part. */
    public static final LocalNames DEFAULT =
            new LocalNames(List.of(new Rule(0, "", null, null, "", false, false)));

    private static final Pattern RULE =
            Pattern.compile(
                    "\\s*(?:(DEFAULT)|RULE:\\[([1-9]):([^\\]]*)\\](?:\\(([^)]*)\\))?"
                            + "(?:s/([^/]*)/([^/]*)/(g)?)?(?:/(L))?)(?=\\s|$|RULE:|DEFAULT)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(\\d)");

    private final List<Rule> rules;

    private LocalNames(List<Rule> rules) {
        this.rules = rules;
    }

    /** Compares the rules as text, because a pattern equals only itself. */
    @Override
    public boolean equals(Object other) {
        return other instanceof LocalNames names && names.rules.toString().equals(rules.toString());
    }

    @Override
    public int hashCode() {
        return rules.toString().hashCode();
    }

    /**
     * @param parts how many parts before the realm the principal has; 0 for the default rule
     * @param format what is matched: {@code $0} is the realm, {@code $1} and {@code $2} the parts
     * @param condition must match all of it; null for always
     * @param found what is replaced; null for nothing
     */
    private record Rule(
            int parts,
            String format,
            Pattern condition,
            Pattern found,
            String replacement,
            boolean everywhere,
            boolean lowerCase) {}

    /**
     * Reads rules, with or without white space between them.
     *
     * @throws IllegalArgumentException names the rule that cannot be read
     */
    public static LocalNames parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher matcher = RULE.matcher(text);
        int at = 0;
        while (at < text.length() && !text.substring(at).isBlank()) {
            matcher.region(at, text.length());
            if (!matcher.lookingAt()) {
                throw new IllegalArgumentException(
                        "'" + text.substring(at).strip() + "' is not a rule");
            }
            rules.add(rule(matcher));
            at = matcher.end();
        }
        return rules.isEmpty() ? DEFAULT : new LocalNames(List.copyOf(rules));
    }

    private static Rule rule(Matcher matcher) {
        if (matcher.group(1) != null) {
            return DEFAULT.rules.getFirst();
        }
        try {
            return new Rule(
                    Integer.parseInt(matcher.group(2)),
                    matcher.group(3),
                    matcher.group(4) == null ? null : Pattern.compile(matcher.group(4)),
                    matcher.group(5) == null ? null : Pattern.compile(matcher.group(5)),
                    matcher.group(6) == null ? "" : matcher.group(6),
                    matcher.group(7) != null,
                    matcher.group(8) != null);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + matcher.group().strip() + "': " + e.getDescription(), e);
        }
    }

    /**
     * The short name.
     *
     * @param defaultRealm that of {@code krb5.conf}; empty where there is none
     * @return null where no rule fits
     */
    String of(PrincipalName principal, String defaultRealm) {
        if (principal.realm() == null) {
            return principal.name();
        }
        for (Rule rule : rules) {
            String name = apply(rule, principal, defaultRealm);
            if (name != null && !name.isEmpty() && name.indexOf('/') < 0 && name.indexOf('@') < 0) {
                return name;
            }
        }
        return null;
    }

    private static String apply(Rule rule, PrincipalName principal, String defaultRealm) {
        if (rule.parts() == 0) {
            return principal.realm().equals(defaultRealm) ? principal.name() : null;
        }
        if (rule.parts() != (principal.host() == null ? 1 : 2)) {
            return null;
        }
        String base =
                PLACEHOLDER
                        .matcher(rule.format())
                        .replaceAll(each -> part(each.group(1), principal));
        if (rule.condition() != null && !rule.condition().matcher(base).matches()) {
            return null;
        }
        String name = base;
        if (rule.found() != null) {
            Matcher found = rule.found().matcher(base);
            name =
                    rule.everywhere()
                            ? found.replaceAll(rule.replacement())
                            : found.replaceFirst(rule.replacement());
        }
        return rule.lowerCase() ? name.toLowerCase(Locale.ROOT) : name;
    }

    private static String part(String number, PrincipalName principal) {
        return Matcher.quoteReplacement(
                switch (number) {
                    case "0" -> principal.realm();
                    case "1" -> principal.name();
                    case "2" -> principal.host() == null ? "" : principal.host();
                    default -> "";
                });
    }
}
