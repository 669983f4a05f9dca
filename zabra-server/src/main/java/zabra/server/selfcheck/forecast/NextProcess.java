package zabra.server.selfcheck.forecast;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import zabra.admin.reports.NextFlags;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigOrigin;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.StartFiles;
import zabra.server.serving.start.CopiedJars;
import zabra.server.serving.start.JvmFiles;
import zabra.server.serving.start.ProcessFlags;
import zabra.server.serving.start.ProgramFiles;

/**
 * Compares the program and the environment files with those of this process. Only another process
 * can try a change of them, so this class remembers what {@code zabra check} has tried, and whether
 * it has failed. Thread-safe.
 */
public final class NextProcess {

    /**
     * @param sums the checksums of the environment files
     */
    private record State(Map<Path, String> sums, ProgramFiles program) {}

    private record Checked(State state, NextFlags flags) {}

    private final Optional<Path> config;
    private final State atStart;
    private final CopiedJars copiedJars;
    private final Map<Path, String> agentsAtStart = agentFiles(ProcessFlags.untried());
    private volatile Optional<Checked> checked = Optional.empty();
    private volatile List<String> blockers = List.of();

    /** Call it before the server loads its data, so that an edit during the start counts. */
    public NextProcess(ServerConfig started) {
        config = started.origin().file();
        atStart = new State(StartFiles.environment(config), ProgramFiles.read());
        copiedJars = new CopiedJars(atStart.program);
    }

    /** Reads the files as they are now. */
    Changes changes() {
        State now = state();
        return new Changes(
                StartFiles.changed(atStart.sums, now.sums),
                now.program.changesSince(atStart.program),
                checked.filter(last -> last.state.equals(now)).map(Checked::flags));
    }

    private State state() {
        return new State(StartFiles.environment(config), copiedJars.ignoreIn(ProgramFiles.read()));
    }

    /**
     * The files of this server's agents that have changed, unless the next process lacks that
     * agent. No check runs an agent, and an agent ends the JVM if it refuses its file.
     */
    List<Path> changedAgentFiles(Changes files) {
        Map<Path, String> next =
                agentFiles(
                        files.otherFlags()
                                .map(NextFlags::untried)
                                .orElseGet(ProcessFlags::untried));
        return StartFiles.changed(agentsAtStart, next).stream()
                .filter(agentsAtStart::containsKey)
                .toList();
    }

    private static Map<Path, String> agentFiles(List<String> flags) {
        return StartFiles.checksums(JvmFiles.ofAgents(flags));
    }

    /** The ids of the findings with which the last check of this server's zoo.cfg has failed. */
    List<String> blockers() {
        return blockers;
    }

    /**
     * Takes the flags of a check that has read today's files. Any other check of this server's
     * zoo.cfg withdraws the earlier flags. Returns whether the next start must be tested again.
     */
    boolean note(NextFlags flags) {
        if (flags.result().filter(result -> !isOwn(Path.of(result.config()))).isPresent()) {
            return false;
        }
        State now = state();
        boolean hadResult = hasResult();
        flags.result().ifPresent(result -> blockers = List.copyOf(result.blockers()));
        checked =
                Optional.of(new Checked(now, flags))
                        .filter(_ ->
                                !now.equals(atStart)
                                        && List.copyOf(now.sums.values()).equals(flags.files()));
        return hadResult || hasResult();
    }

    private boolean hasResult() {
        return checked.isPresent() || !blockers.isEmpty();
    }

    /** People also check a draft of zoo.cfg, which says nothing about this server's next start. */
    private boolean isOwn(Path checkedFile) {
        try {
            return config.isPresent() && Files.isSameFile(config.get(), checkedFile);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * @param environment the environment files that have changed
     * @param program see {@link ProgramFiles#changesSince}
     * @param checked empty unless a check has passed with today's files
     */
    record Changes(List<Path> environment, List<String> program, Optional<NextFlags> checked) {

        /** Empty if the next process gets the flags of this one, or if its flags are unknown. */
        Optional<NextFlags> otherFlags() {
            return checked.filter(_ -> !environment.isEmpty());
        }

        /** The changed files that no check has tried. */
        Optional<String> unchecked() {
            return Stream.concat(
                            environment.stream().map(file -> file + " has changed"),
                            program.stream())
                    .findFirst()
                    .filter(_ -> checked.isEmpty());
        }

        /** Reads the configuration as the next process would, as far as its flags are known. */
        LoadedConfig read(ConfigOrigin source) throws ConfigException {
            if (otherFlags().isEmpty()) {
                return source.readAgain();
            }
            Properties properties = new Properties();
            properties.putAll(byName(otherFlags().get().properties()));
            return source.readAgain(byName(otherFlags().get().variables()), properties);
        }

        /**
         * Tests the files that the next JVM's flags name, as far as those flags are known. The
         * check has tested them too, but outside a service's sandbox and working directory.
         */
        List<JvmFiles.Problem> jvmProblems() {
            if (environment.isEmpty()) {
                return JvmFiles.problems(
                        ManagementFactory.getRuntimeMXBean().getInputArguments(), System.getenv());
            }
            return checked.map(flags -> JvmFiles.ofCheck(byName(flags.variables())))
                    .orElse(List.of());
        }

        /** The names of the changed flags that nothing can try. A removed agent harms no start. */
        List<String> untriedFlags() {
            List<String> own = ProcessFlags.untried();
            return otherFlags().map(NextFlags::untried).stream()
                    .flatMap(next ->
                            Stream.concat(
                                    next.stream().filter(flag -> !own.contains(flag)),
                                    own.stream()
                                            .filter(flag -> flag.startsWith("-D"))
                                            .filter(flag -> !next.contains(flag))))
                    // A value may be a password.
                    .map(flag -> flag.split("=", 2)[0])
                    .distinct()
                    .toList();
        }

        /**
         * The names of the changed flags that a JAAS file uses. The JDK fills in the values of this
         * process, so this server cannot try the next values.
         */
        List<String> flagsOfLogins(ServerConfig next) {
            return otherFlags().map(flags -> byName(flags.properties())).stream()
                    .flatMap(values ->
                            StartFiles.loginProperties(next).stream()
                                    .filter(name ->
                                            !Objects.equals(
                                                    values.get(name), System.getProperty(name))))
                    .map("-D"::concat)
                    .toList();
        }

        private static Map<String, String> byName(List<String> lines) {
            Map<String, String> values = new HashMap<>();
            for (String line : lines) {
                String[] parts = line.split("=", 2);
                values.put(parts[0], parts.length > 1 ? parts[1] : "");
            }
            return values;
        }
    }
}
