package zabra.mutation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.CodeSource;
import org.pitest.coverage.TestInfo;
import org.pitest.mutationtest.ClassMutationResults;
import org.pitest.mutationtest.ListenerArguments;
import org.pitest.mutationtest.MutationResult;
import org.pitest.mutationtest.MutationResultListener;
import org.pitest.mutationtest.MutationResultListenerFactory;
import org.pitest.mutationtest.build.MutationGrouper;
import org.pitest.mutationtest.build.MutationGrouperFactory;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.MutationIdentifier;
import org.pitest.plugin.Feature;

/**
 * Gives PIT only the mutants that are neither noticed nor known to be harmless, in batches that
 * share a JVM, and keeps what it finds.
 */
final class Batches implements MutationGrouperFactory, MutationResultListenerFactory {
    private static final int SIZE = 450;

    /** The mutants of the running pass. */
    private final Map<MutationIdentifier, Mutant> running = new HashMap<>();

    private final long millisMax;

    /**
     * @param millisMax a mutant gets no more tests when those before have taken this long
     */
    Batches(long millisMax) {
        this.millisMax = millisMax;
    }

    @Override
    public MutationGrouper makeFactory(
            Properties settings, CodeSource code, int threads, int size) {
        return (classes, mutations) -> choose(code, classes, mutations);
    }

    private List<List<MutationDetails>> choose(
            CodeSource code, Collection<ClassName> classes, Collection<MutationDetails> mutations) {
        Map<ClassName, String> versions = new HashMap<>();
        for (ClassName name : classes) {
            byte[] bytes = code.fetchClassBytes(name).orElseThrow();
            versions.put(name, Integer.toHexString(Arrays.hashCode(bytes)));
        }
        List<Mutant> present = new ArrayList<>();
        for (MutationDetails mutation : mutations) {
            present.add(Mutant.of(mutation, versions.get(mutation.getClassName())));
            running.put(mutation.getId(), present.getLast());
        }
        Results results = Results.read();
        results.renew(
                classes.stream().map(ClassName::asJavaName).collect(Collectors.toSet()), present);
        results.write();
        Verdicts verdicts = new Verdicts(results.all());
        return mutations.stream()
                .filter(mutation -> {
                    Mutant known = results.known(running.get(mutation.getId()));
                    return !known.isNoticed() && !verdicts.explain(known);
                })
                .map(this::withQuickestTests)
                .gather(Gatherers.<MutationDetails>windowFixed(SIZE))
                .toList();
    }

    private MutationDetails withQuickestTests(MutationDetails all) {
        List<TestInfo> tests = new ArrayList<>();
        long millis = 0;
        for (TestInfo test : all.getTestsInOrder()) {
            if (millis < millisMax) {
                tests.add(test);
                millis += test.getTime();
            }
        }
        MutationDetails some =
                new MutationDetails(
                        all.getId(),
                        all.getFilename(),
                        all.getDescription(),
                        all.getLineNumber(),
                        all.getBlocks());
        some.addTestsInOrder(tests);
        return some;
    }

    @Override
    public MutationResultListener getListener(Properties settings, ListenerArguments arguments) {
        return new MutationResultListener() {
            @Override
            public void runStart() {}

            @Override
            public void handleMutationResult(ClassMutationResults found) {
                Results results = Results.read();
                for (MutationResult result : found.getMutations()) {
                    Mutant known = results.known(running.get(result.getDetails().getId()));
                    results.put(
                            known.after(result.getStatus(), result.getKillingTest().orElse("")));
                }
                results.write();
            }

            @Override
            public void runEnd() {}
        };
    }

    @Override
    public String name() {
        return "batches";
    }

    @Override
    public Feature provides() {
        return Feature.named(name()).withDescription(description());
    }

    @Override
    public String description() {
        return "Runs the open mutants in batches, and keeps the results";
    }
}
