package zabra.server.config;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The ends of the range of each numeric key in the catalog. */
public final class NumericKeys {
    private static final Pattern RANGE = Pattern.compile(" from (-?\\d+) to (-?\\d+)");
    private static final List<String> NUMBERS = List.of("-1.7e308", "1.7e308");
    private static final List<String> INTERVALS = List.of("0", "1ms", "1000000h");

    private NumericKeys() {}

    /** Settings such as {@code tickTime=1}, in the order of the keys. */
    public static List<String> ends() {
        return KeyCatalog.keys().stream()
                .sorted(Comparator.comparing(key -> key.names().key()))
                .flatMap(key ->
                        key instanceof ConfigKey.Applied<?> applied
                                ? ends(applied).stream().map(end -> key.names().key() + "=" + end)
                                : Stream.empty())
                .toList();
    }

    private static List<String> ends(ConfigKey.Applied<?> key) {
        Matcher range = RANGE.matcher(key.values().allowed());
        if (range.find()) {
            long min = Long.parseLong(range.group(1));
            long max = Long.parseLong(range.group(2));
            // The lowest value often switches the key off. The next ones are then its real end.
            return LongStream.of(min, 0, 1, max)
                    .filter(value -> value >= min)
                    .distinct()
                    .mapToObj(Long::toString)
                    .toList();
        }
        Object one;
        try {
            one = key.values().parse().apply("1");
        } catch (IllegalArgumentException e) {
            return List.of();
        }
        return switch (one) {
            case Double _ -> NUMBERS;
            case Duration _ -> INTERVALS;
            case Number _ -> throw new AssertionError(key.names().key() + " names no range");
            default -> List.of();
        };
    }
}
