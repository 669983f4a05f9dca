package zabra.server.config;

import java.net.InetAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IpAuthProvider;

/**
 * Parses and validates the value of a key.
 *
 * @param parse throws {@link IllegalArgumentException} with what is wrong
 * @param allowed completes "expected …"
 * @param otherwise handles invalid text that ZooKeeper accepts; if null, a property gets its
 *     default and any other key is refused
 */
record Values<T>(Function<String, T> parse, String allowed, Otherwise<T> otherwise) {
    /**
     * @param text matches the invalid text
     * @param value the value that ZooKeeper uses
     * @param effect the effect, for the warning
     */
    record Otherwise<T>(Predicate<String> text, T value, String effect) {}

    Values(Function<String, T> parse, String allowed) {
        this(parse, allowed, null);
    }

    /** A copy that refuses all invalid text, as ZooKeeper does. */
    Values<T> orNothing() {
        return new Values<>(parse, allowed, new Otherwise<>(text -> false, null, ""));
    }

    /** A copy that treats invalid text as this value. */
    Values<T> or(T value, String effect) {
        return new Values<>(parse, allowed, new Otherwise<>(text -> true, value, effect));
    }

    static Values<Integer> whole(int min, int max, String unit) {
        return new Values<>(text -> (int) number(text, min, max), range(min, max, unit));
    }

    static Values<Integer> atLeast(int min, String unit) {
        return whole(min, Integer.MAX_VALUE, unit);
    }

    static Values<Integer> port() {
        return whole(0, 65535, "");
    }

    /** Treats a negative number as 0, as ZooKeeper does. */
    static Values<Integer> offBelowZero(int max, String unit, String effect) {
        Values<Integer> values = whole(0, max, unit);
        return new Values<>(
                values.parse,
                values.allowed,
                new Otherwise<>(text -> text.matches("-[0-9]{1,9}"), 0, effect));
    }

    /** Hours, or a number with a unit. A negative number counts as 0. */
    static Values<Duration> interval(String effectOfZero) {
        return new Values<>(
                Values::duration,
                "a number of hours, or a number followed by ms, s, m, h or d",
                new Otherwise<>(text -> text.matches("-[0-9]{1,9}"), Duration.ZERO, effectOfZero));
    }

    private static Duration duration(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        String digits = lower.startsWith("0x") ? lower : lower.replaceFirst("(ms|[smhd])$", "");
        Duration unit =
                switch (lower.substring(digits.length())) {
                    case "ms" -> Duration.ofMillis(1);
                    case "s" -> Duration.ofSeconds(1);
                    case "m" -> Duration.ofMinutes(1);
                    case "d" -> Duration.ofDays(1);
                    default -> Duration.ofHours(1);
                };
        return unit.multipliedBy(
                number(digits.strip(), 0, Duration.ofHours(1_000_000).dividedBy(unit)));
    }

    static Values<Long> wholeLong(long min, long max, String unit) {
        return new Values<>(text -> number(text, min, max), range(min, max, unit));
    }

    /** A share of a whole: a decimal from 0 to 1. */
    static Values<Double> share() {
        return new Values<>(
                        text -> {
                            double value = Double.parseDouble(text);
                            if (!(value >= 0 && value <= 1)) {
                                throw new IllegalArgumentException("out of range");
                            }
                            return value;
                        },
                        "a decimal from 0 to 1")
                .orNothing();
    }

    private static String range(long min, long max, String unit) {
        return "a whole number from " + min + " to " + max + (unit.isEmpty() ? "" : " " + unit);
    }

    private static long number(String text, long min, long max) {
        long value;
        if (text.startsWith("0x") || text.startsWith("0X")) {
            value = Long.parseLong(text, 2, text.length(), 16);
        } else {
            value = Long.parseLong(text);
        }
        if (value < min || value > max) {
            throw new IllegalArgumentException("out of range");
        }
        return value;
    }

    /** Only {@code true} and {@code false}, in any case: reading "yes" as false can lose data. */
    static Values<Boolean> trueOrFalse() {
        return choice(Map.of("true", true, "false", false), "true or false");
    }

    /** Treats all text except {@code true} as false, as ZooKeeper does. */
    static Values<Boolean> onlyTrue() {
        return trueOrFalse().or(false, "it is treated as false");
    }

    /**
     * The exact words {@code yes} and {@code no}.
     *
     * @param otherwise ZooKeeper's value for any other text
     */
    static Values<Boolean> exactlyYesOrNo(boolean otherwise, String effect) {
        return new Values<>(
                        text ->
                                switch (text) {
                                    case "yes" -> true;
                                    case "no" -> false;
                                    default ->
                                            throw new IllegalArgumentException(
                                                    "neither yes nor no");
                                },
                        "yes or no, in small letters")
                .or(otherwise, effect);
    }

    static <T> Values<T> choice(Map<String, T> choices, String allowed) {
        return new Values<>(
                text -> {
                    T value = choices.get(text.toLowerCase(Locale.ROOT));
                    if (value == null) {
                        throw new IllegalArgumentException("not one of the choices");
                    }
                    return value;
                },
                allowed);
    }

    /** The names of these constants, in any case. */
    static <T extends Enum<T>> Values<T> oneOf(T[] constants, String allowed) {
        Map<String, T> choices = new HashMap<>();
        for (T constant : constants) {
            choices.put(constant.name().toLowerCase(Locale.ROOT), constant);
        }
        return choice(choices, allowed);
    }

    static Values<String> text() {
        return new Values<>(Function.identity(), "text");
    }

    /** A name or address to listen on. */
    static Values<String> bindAddress() {
        return new Values<>(
                matching(".+", "").parse(),
                "a name or an address",
                new Otherwise<>(
                        String::isEmpty,
                        InetAddress.getLoopbackAddress().getHostAddress(),
                        "only this machine can connect"));
    }

    static Values<String> matching(String regex, String allowed) {
        return new Values<>(
                text -> {
                    if (!text.matches(regex)) {
                        throw new IllegalArgumentException("not of that form");
                    }
                    return text;
                },
                allowed);
    }

    static Values<String> alternativeNames() {
        return new Values<>(
                        text -> {
                            if (!text.matches("(URI|DNS|email):.+")) {
                                throw new IllegalArgumentException("it names no kind");
                            }
                            try {
                                return Pattern.compile(text).pattern();
                            } catch (PatternSyntaxException e) {
                                throw new IllegalArgumentException(e.getDescription(), e);
                            }
                        },
                        "URI:, DNS: or email:, and then a regular expression")
                .orNothing();
    }

    static Values<Path> directory() {
        return new Values<>(
                text -> {
                    if (text.isEmpty()) {
                        throw new IllegalArgumentException("empty");
                    }
                    return Path.of(text);
                },
                "the path of a directory");
    }

    static Values<Path> file() {
        return new Values<>(directory().parse(), "the path of a file");
    }

    static Values<Double> decimal() {
        return new Values<>(
                text -> {
                    double value = Double.parseDouble(text);
                    if (!Double.isFinite(value)) {
                        throw new IllegalArgumentException("out of range");
                    }
                    return value;
                },
                "a decimal");
    }

    /** Separated by commas; blanks and empty parts do not count. */
    static Values<List<String>> list(String allowed) {
        return new Values<>(
                text -> {
                    List<String> parts = new ArrayList<>();
                    for (String part : text.split(",", -1)) {
                        if (!part.isBlank()) {
                            parts.add(part.strip());
                        }
                    }
                    return List.copyOf(parts);
                },
                allowed);
    }

    static Values<String> digestAlgorithm() {
        return new Values<>(
                        text -> {
                            try {
                                return MessageDigest.getInstance(text).getAlgorithm().isEmpty()
                                        ? ""
                                        : text;
                            } catch (NoSuchAlgorithmException e) {
                                throw new IllegalArgumentException("unknown to this Java", e);
                            }
                        },
                        "a message digest of this Java, such as SHA1, SHA-256 or SHA-512")
                .orNothing();
    }

    /**
     * Semicolons separate them, because the names of certificates have commas. An identity behind a
     * comment sign gets no right. The comment itself stays a part of a name, and causes a warning.
     * A sign before a number begins a comment only if a colon follows, because a name can be {@code
     * CN=Team #1}.
     */
    static Values<List<Id>> identities() {
        return new Values<List<Id>>(
                        text ->
                                Stream.of(
                                                text.replaceFirst(
                                                                "(?s)(\\s(?://|#(?!\\d++[^:]))[^;]*);.*",
                                                                "$1")
                                                        .split(";", -1))
                                        .filter(part -> !part.isBlank())
                                        .map(Values::identity)
                                        .toList(),
                        "identities as in an ACL, separated by semicolons, such as"
                                + " sasl:ops;ip:10.0.0.0/24;digest:ops:HASH")
                .orNothing();
    }

    private static Id identity(String text) {
        String[] parts = text.strip().split(":", 2);
        boolean valid =
                parts.length == 2
                        && switch (parts[0]) {
                            case "ip" -> new IpAuthProvider().isValid(parts[1]);
                            case "digest" -> new DigestAuthProvider().isValid(parts[1]);
                            case "world" -> parts[1].equals(Id.ANYONE.id());
                            case "sasl" -> parts[1].matches("[^,]+");
                            case "x509", "san" -> !parts[1].isEmpty();
                            default -> false;
                        };
        if (!valid) {
            throw new IllegalArgumentException("invalid identity");
        }
        return new Id(parts[0], parts[1]);
    }

    static Values<List<String>> subtrees() {
        Values<List<String>> list =
                list(
                        "true, false, or paths without wildcards, separated by commas, such as"
                                + " /locks,/app/config");
        return new Values<List<String>>(
                        text -> {
                            List<String> paths =
                                    text.equalsIgnoreCase("true")
                                            ? List.of(Paths.ROOT)
                                            : text.equalsIgnoreCase("false")
                                                    ? List.of()
                                                    : list.parse().apply(text);
                            if (!paths.stream()
                                    .allMatch(path ->
                                            Paths.isValid(path)
                                                    && !path.matches(".*( /|;/| #|\\*).*"))) {
                                throw new IllegalArgumentException("invalid path");
                            }
                            return paths;
                        },
                        list.allowed())
                .orNothing();
    }
}
