package zabra.cli.history;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;
import zabra.tools.history.Moment;

/** Reads a moment in this machine's time zone. */
public final class MomentConverter implements ITypeConverter<Moment> {
    private static final String DAY = "\\d{4}-\\d\\d-\\d\\d|today|yesterday";
    private static final String TIME = "\\d\\d?:\\d\\d.*";
    private static final String ZONE = "UTC|[+-]\\d\\d:?\\d\\d";

    @Override
    public Moment convert(String text) {
        try {
            return Moment.parse(
                    text,
                    ZonedDateTime.now(ZoneId.systemDefault()),
                    System.getenv().getOrDefault("TZ", ""));
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    /**
     * Joins a date and a time that were pasted without quotes. Otherwise the date would mean
     * midnight, and the time would be taken for a file.
     */
    public static String[] joinWords(CommandSpec command, String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        for (int i = 1; i < words.size() - 1; i++) {
            String[] assigned = words.get(i).split("=", 2);
            String option = assigned.length == 2 ? assigned[0] : words.get(i - 1);
            if (assigned[assigned.length - 1].matches(DAY) && takesMoment(command, option)) {
                for (String next : List.of(TIME, ZONE)) {
                    if (i + 1 == words.size() || !words.get(i + 1).matches(next)) {
                        break;
                    }
                    words.set(i, words.get(i) + " " + words.remove(i + 1));
                }
            }
        }
        return words.toArray(String[]::new);
    }

    private static boolean takesMoment(CommandSpec command, String name) {
        OptionSpec option = command.optionsMap().get(name);
        return option != null
                && Stream.of(option.converters()).anyMatch(MomentConverter.class::isInstance);
    }
}
