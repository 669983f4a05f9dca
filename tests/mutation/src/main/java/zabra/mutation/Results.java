package zabra.mutation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** All mutants, in a file with a line for each. Passes and runs share it. */
final class Results {
    static final Path FILE = Path.of("target", "mutation", "mutants.tsv");

    private final Map<String, Mutant> mutants = new LinkedHashMap<>();

    private Results() {}

    static Results read() {
        Results results = new Results();
        try {
            if (Files.exists(FILE)) {
                Files.readAllLines(FILE).forEach(line -> results.put(Mutant.parse(line)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return results;
    }

    void write() {
        try {
            Files.createDirectories(FILE.getParent());
            Path next = FILE.resolveSibling("mutants.tmp");
            Files.write(next, mutants.values().stream().map(Mutant::text).toList());
            Files.move(next, FILE, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Collection<Mutant> all() {
        return mutants.values();
    }

    /** What is known about that mutant. */
    Mutant known(Mutant mutant) {
        return mutants.getOrDefault(mutant.id(), mutant);
    }

    void put(Mutant mutant) {
        mutants.put(mutant.id(), mutant);
    }

    /** These are the mutants of those classes now. Those of other versions are dropped. */
    void renew(Set<String> classes, List<Mutant> present) {
        List<Mutant> kept = present.stream().map(this::known).toList();
        mutants.values().removeIf(mutant -> classes.contains(mutant.className()));
        kept.forEach(this::put);
    }
}
