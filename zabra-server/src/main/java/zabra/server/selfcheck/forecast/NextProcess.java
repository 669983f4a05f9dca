package zabra.server.selfcheck.forecast;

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
import zabra.server.config.ConfigSource;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.StartFiles;
import zabra.server.serving.start.ProcessFlags;

/**
 * Compares the program and the environment files with those of this process. Only another process
 * can try a change of them, so this class remembers what {@code zabra check} has tried.
 * Thread-safe.
 */
public final class NextProcess {

    /**
     * @param sums the checksums of the environment files
     * @param vanished the files of the JDK and the jars that are gone
     */
    private record State(Map<Path, String> sums, List<Path> vanished) {}

    private record Checked(State state, NextFlags flags) {}

    private final Optional<Path> config;
    private final Map<Path, String> sumsAtStart;
    private final List<Path> program = StartFiles.program();
    private volatile Optional<Checked> checked = Optional.empty();

    /** Call it before the server loads its data, so that an edit during the start counts. */
    public NextProcess(ServerConfig started) {
        config = started.monitor().source().flatMap(ConfigSource::file);
        sumsAtStart = StartFiles.environment(config);
    }

    /** Reads the files as they are now. */
    Changes changes() {
        State now = state();
        return new Changes(
                StartFiles.changed(sumsAtStart, now.sums),
                now.vanished,
                checked.filter(last -> last.state.equals(now)).map(Checked::flags));
    }

    private State state() {
        return new State(
                StartFiles.environment(config),
                program.stream().filter(file -> !Files.isReadable(file)).toList());
    }

    /**
     * Takes the flags of a check that has read today's files. Any other check withdraws the earlier
     * flags. Returns whether the next start must be tested again.
     */
    boolean note(NextFlags flags) {
        State now = state();
        Optional<Checked> before = checked;
        checked =
                Optional.of(new Checked(now, flags))
                        .filter(_ ->
                                !now.equals(new State(sumsAtStart, List.of()))
                                        && List.copyOf(now.sums.values()).equals(flags.files()));
        return checked.isPresent() || before.isPresent();
    }

    /**
     * @param environment the environment files that have changed
     * @param checked empty unless a check has passed with today's files
     */
    record Changes(List<Path> environment, List<Path> vanished, Optional<NextFlags> checked) {

        /** Empty if the next process gets the flags of this one, or if its flags are unknown. */
        Optional<NextFlags> otherFlags() {
            return checked.filter(_ -> !environment.isEmpty());
        }

        /** The changed files that no check has tried. */
        Optional<String> unchecked() {
            return Stream.concat(
                            environment.stream().map(file -> file + " has changed"),
                            vanished.stream().map(file -> file + " has vanished"))
                    .findFirst()
                    .filter(_ -> checked.isEmpty());
        }

        /** Reads the configuration as the next process would, as far as its flags are known. */
        LoadedConfig read(ConfigSource source) throws ConfigException {
            if (otherFlags().isEmpty()) {
                return source.readAgain();
            }
            Properties properties = new Properties();
            properties.putAll(byName(otherFlags().get().properties()));
            return source.readAgain(byName(otherFlags().get().variables()), properties);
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
