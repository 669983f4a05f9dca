package zabra.mutation;

import java.io.PrintStream;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Prints the survivors without a verdict, and the score of each part. */
final class Report {
    private final Collection<Mutant> mutants = Results.read().all();
    private final Verdicts verdicts = new Verdicts(mutants);

    void print(PrintStream out) {
        List<Mutant> open =
                mutants.stream()
                        .filter(mutant -> !mutant.isNoticed() && !verdicts.explain(mutant))
                        .sorted(Comparator.comparing(Mutant::className).thenComparing(Mutant::line))
                        .toList();
        for (Mutant mutant : open) {
            out.printf(
                    "%s, line %d: %s%s%n",
                    mutant.place(),
                    mutant.line(),
                    mutant.description(),
                    switch (mutant.status()) {
                        case SURVIVED -> "";
                        case MEMORY_ERROR -> " (the heap was full; try again with --continue)";
                        default -> " (no test reaches it)";
                    });
        }
        out.printf(
                "%n%-10s %8s %8s %7s %9s %6s%n",
                "part", "mutants", "noticed", "score", "harmless", "open");
        for (Part part : Part.values()) {
            List<Mutant> all = of(part, mutants);
            long noticed = all.stream().filter(Mutant::isNoticed).count();
            int left = of(part, open).size();
            if (!all.isEmpty()) {
                out.printf(
                        Locale.ROOT,
                        "%-10s %8d %8d %6.1f%% %9d %6d%n",
                        part.name().toLowerCase(Locale.ROOT),
                        all.size(),
                        noticed,
                        100.0 * noticed / all.size(),
                        all.size() - noticed - left,
                        left);
            }
        }
        out.println("\nAll mutants are in " + Results.FILE);
    }

    /** Only after a run over all classes. */
    void printOutdated(PrintStream out) {
        verdicts.outdated()
                .forEach(place -> out.println(Verdicts.FILE + " lists too many for " + place));
    }

    private static List<Mutant> of(Part part, Collection<Mutant> some) {
        return some.stream().filter(mutant -> Part.of(mutant.className()) == part).toList();
    }
}
