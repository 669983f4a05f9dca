package zabra.mutation;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.pitest.boot.HotSwapAgent;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.mutationtest.EngineArguments;
import org.pitest.mutationtest.MutationEngineFactory;
import org.pitest.mutationtest.engine.Mutant;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.MutationEngine;
import org.pitest.mutationtest.engine.MutationIdentifier;
import org.pitest.mutationtest.engine.gregor.config.GregorEngineFactory;
import org.pitest.mutationtest.execute.CatchNewClassLoadersTransformer;

/**
 * PIT's own mutants, for a JVM that tests many classes. PIT would leave the last mutant of a class
 * in place, so this restores it. It also adds the {@link LoopGuard}.
 */
public final class SharedJvm implements MutationEngineFactory {
    static final String NAME = "shared-jvm";

    /** The system property that is true in the JVMs that run tests. */
    static final String RUNS_TESTS = "mutation.runsTests";

    @Override
    public MutationEngine createEngine(EngineArguments arguments) {
        MutationEngine gregor = new GregorEngineFactory().createEngine(arguments);
        return new MutationEngine() {
            @Override
            public Mutater createMutator(ClassByteArraySource source) {
                Mutater mutater = gregor.createMutator(source);
                return Boolean.getBoolean(RUNS_TESTS) ? new Restoring(mutater, source) : mutater;
            }

            @Override
            public Collection<String> getMutatorNames() {
                return gregor.getMutatorNames();
            }

            @Override
            public String getName() {
                return NAME;
            }
        };
    }

    private static final class Restoring implements Mutater {
        private final Mutater mutater;
        private final ClassByteArraySource originals;
        private ClassName mutated;

        Restoring(Mutater mutater, ClassByteArraySource originals) {
            this.mutater = mutater;
            this.originals = originals;
        }

        @Override
        public Mutant getMutation(MutationIdentifier id) {
            forgetClassLoaders();
            if (mutated != null && !mutated.equals(id.getClassName())) {
                restore(mutated.asJavaName());
                forgetClassLoaders();
            }
            mutated = id.getClassName();
            Mutant mutant = mutater.getMutation(id);
            return new Mutant(mutant.getDetails(), LoopGuard.addTo(mutant.getBytes()));
        }

        /** There is only one. If PIT remembers it, it replaces each class twice, which is slow. */
        private static void forgetClassLoaders() {
            try {
                Field loaders =
                        CatchNewClassLoadersTransformer.class.getDeclaredField("CLASS_LOADERS");
                loaders.setAccessible(true);
                ((Map<?, ?>) loaders.get(null)).clear();
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("this version of PIT has other fields", e);
            }
        }

        private void restore(String name) {
            try {
                byte[] original = originals.getBytes(name).orElseThrow();
                // Otherwise PIT's transformer would put the mutant back.
                CatchNewClassLoadersTransformer.setMutant(name.replace('.', '/'), original);
                if (!HotSwapAgent.hotSwap(Class.forName(name), original)) {
                    throw new IllegalStateException("cannot restore " + name);
                }
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public List<MutationDetails> findMutations(ClassName name) {
            return mutater.findMutations(name);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "The default engine, for many classes in one JVM";
    }
}
