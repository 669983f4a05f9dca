package zabra.mutation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.pitest.mutationtest.MutationResultListenerFactory;
import org.pitest.mutationtest.build.MutationGrouperFactory;
import org.pitest.mutationtest.commandline.OptionsParser;
import org.pitest.mutationtest.commandline.PluginFilter;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.config.SettingsFactory;
import org.pitest.mutationtest.tooling.EntryPoint;

/** The command {@code dev/mutation-tests}. */
public final class MutationTests {
    private static final String USAGE =
            """
            Usage: dev/mutation-tests [--classes PATTERNS] [--tests PATTERNS] [--limit MILLIS] [--continue | --report]
              --classes   mutate only these classes, such as 'zabra.consensus.zab.Window*'
              --tests     run only these test classes, such as '*.WindowTest,*.LeadingTest'
              --limit     give each mutant only its quickest tests, for about this long in each pass
              --continue  do not try the mutants again that earlier runs have noticed
              --report    only print the results of earlier runs
            """;

    /** Tests that run against the mutants that earlier passes have left. Both are patterns. */
    private record Pass(String tests, String classes) {}

    /** The nearest and fastest tests come first. */
    private static final List<Pass> PASSES =
            List.of(
                    new Pass("~zabra\\.consensus\\.(?!model).*", "zabra.consensus.*"),
                    new Pass("zabra.tree.session.*", "zabra.tree.*"),
                    new Pass("zabra.storage.*", "zabra.storage.*"),
                    new Pass("zabra.peer.*", "*"),
                    new Pass("zabra.simulator.*ScenariosTest", "*"),
                    new Pass("*.model.ModelTest,*.model.AvailabilityTest", "zabra.consensus.*"));

    /** Tests find the documents from the directory of a module. */
    private static final File TESTS_DIRECTORY = new File("zabra-peer");

    private MutationTests() {}

    public static void main(String[] args) throws IOException {
        List<String> classes = List.of("*");
        List<Pass> passes = PASSES;
        long millisMax = Long.MAX_VALUE;
        boolean keeps = false;
        for (Iterator<String> rest = List.of(args).iterator(); rest.hasNext(); ) {
            String option = rest.next();
            if (option.equals("--classes") && rest.hasNext()) {
                classes = patterns(rest.next());
            } else if (option.equals("--tests") && rest.hasNext()) {
                passes = List.of(new Pass(rest.next(), "*"));
            } else if (option.equals("--limit") && rest.hasNext()) {
                millisMax = Long.parseLong(rest.next());
            } else if (option.equals("--continue")) {
                keeps = true;
            } else if (option.equals("--report")) {
                keeps = true;
                passes = List.of();
            } else {
                System.err.print(USAGE);
                System.exit(option.equals("--help") ? 0 : 2);
            }
        }
        if (!keeps) {
            Files.deleteIfExists(Results.FILE);
        }
        try {
            for (Pass pass : passes) {
                run(pass, classes, new Batches(millisMax));
            }
        } catch (RuntimeException e) {
            // PIT's threads would keep the process alive.
            e.printStackTrace();
            System.exit(2);
        }
        if (!Files.exists(Results.FILE)) {
            System.err.println(
                    "There are no results. Do the patterns match a class of a part, and a test?");
            System.exit(2);
        }
        Report report = new Report();
        report.print(System.out);
        if (classes.equals(List.of("*"))) {
            report.printOutdated(System.out);
        }
        System.exit(0);
    }

    private static void run(Pass pass, List<String> chosen, Batches batches) throws IOException {
        List<String> path =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> new File(entry).getAbsolutePath())
                        .toList();
        List<String> code =
                path.stream()
                        .filter(entry ->
                                Files.isDirectory(Path.of(entry))
                                        && !entry.endsWith("test-classes"))
                        .toList();
        List<String> classes =
                classesIn(code).stream()
                        .filter(name -> Part.matches(Part.allClasses(), name))
                        .filter(name -> Part.matches(patterns(pass.classes()), name))
                        .filter(name -> Part.matches(chosen, name))
                        .toList();
        if (classes.isEmpty()) {
            return;
        }
        System.err.println("Running the tests " + pass.tests());
        String directory = Results.FILE.getParent().toString();
        execute(
                batches,
                new String[] {
                    "--classPath=" + String.join(",", path),
                    "--mutableCodePaths=" + String.join(",", code),
                    "--targetClasses=" + String.join(",", classes),
                    "--targetTests=" + pass.tests(),
                    // They count what PIT and the guard allocate, or they use real threads.
                    "--excludedTestClasses=*AllocationTest,*.TreeLock*Test",
                    "--excludedGroups=slow&!mutation,soak",
                    "--mutationEngine=" + SharedJvm.NAME,
                    "--reportDir=" + directory,
                    "--sourceDirs=" + directory,
                    "--threads=" + Integer.getInteger("mutation.threads", 1),
                    "--timeoutConst=6000",
                    "--timeoutFactor=" + LoopGuard.FACTOR,
                    "--failWhenNoMutations=false",
                    "--verbosity=" + System.getProperty("mutation.verbosity", "SILENT"),
                    "--jvmArgs=-ea,-Xmx1g,-XX:TieredStopAtLevel=1,-XX:+UseSerialGC,"
                        + "--enable-native-access=ALL-UNNAMED,--sun-misc-unsafe-memory-access=allow,"
                            + ("-D" + SharedJvm.RUNS_TESTS + "=true")
                });
    }

    private static void execute(Batches batches, String[] arguments) {
        PluginServices plugins = PluginServices.makeForContextLoader();
        ReportOptions options =
                new OptionsParser(new PluginFilter(plugins)).parse(arguments).getOptions();
        SettingsFactory settings =
                new SettingsFactory(options, plugins) {
                    @Override
                    public MutationGrouperFactory getMutationGrouper() {
                        return batches;
                    }

                    @Override
                    public MutationResultListenerFactory createListener() {
                        return batches;
                    }
                };
        Exception failure =
                new EntryPoint()
                        .execute(TESTS_DIRECTORY, options, settings, Map.of())
                        .getError()
                        .orElse(null);
        if (failure != null) {
            throw new IllegalStateException("PIT has failed", failure);
        }
    }

    private static List<String> classesIn(List<String> directories) throws IOException {
        List<String> names = new ArrayList<>();
        for (String directory : directories) {
            Path root = Path.of(directory);
            try (Stream<Path> files = Files.walk(root)) {
                files.map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
                        .filter(name -> name.endsWith(".class"))
                        .forEach(name -> names.add(name.substring(0, name.lastIndexOf('.'))));
            }
        }
        return names;
    }

    private static List<String> patterns(String list) {
        return List.of(list.split(","));
    }
}
