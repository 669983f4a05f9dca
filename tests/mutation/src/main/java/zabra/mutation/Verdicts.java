package zabra.mutation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the survivors with the list of the harmless ones. */
final class Verdicts {
    static final Path FILE = Path.of("tests", "mutation", "harmless.txt");

    private static final String KIND = "(?:boundary|call|condition|math|return)(?:\\*\\d+)?";
    private static final Pattern LINE =
            Pattern.compile("(\\S+) +(" + KIND + "(?:," + KIND + ")*) +\\S.*");

    /** Both by {@link Mutant#place}. */
    private final Map<String, Integer> harmless = new TreeMap<>();

    private final Map<String, Integer> survivors = new TreeMap<>();

    Verdicts(Collection<Mutant> mutants) {
        try {
            Files.readAllLines(FILE).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(this::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (Mutant mutant : mutants) {
            survivors.merge(mutant.place(), mutant.isNoticed() ? 0 : 1, Integer::sum);
        }
    }

    private void add(String line) {
        Matcher verdict = LINE.matcher(line);
        if (!verdict.matches()) {
            throw new IllegalArgumentException(
                    FILE + ": expected a method, kinds and a reason: " + line);
        }
        for (String kind : verdict.group(2).split(",", -1)) {
            String[] counted = kind.split("\\*", -1);
            int count = counted.length == 1 ? 1 : Integer.parseInt(counted[1]);
            harmless.merge(verdict.group(1) + " " + counted[0], count, Integer::sum);
        }
    }

    /** If more survive in a place than are listed, it is not known which of them is new. */
    boolean explain(Mutant survivor) {
        String place = survivor.place();
        return survivor.wasTried() && survivors.get(place) <= harmless.getOrDefault(place, 0);
    }

    /** The places with fewer survivors than are listed. A new one could hide there. */
    List<String> outdated() {
        return harmless.keySet().stream()
                .filter(place -> survivors.getOrDefault(place, 0) < harmless.get(place))
                .toList();
    }
}
