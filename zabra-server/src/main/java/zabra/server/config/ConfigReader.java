package zabra.server.config;

import static zabra.server.config.ConfigWarning.Kind.MEMBERS;
import static zabra.server.config.ConfigWarning.Kind.NO_EFFECT;
import static zabra.server.config.ConfigWarning.Kind.OTHER_SPELLING;
import static zabra.server.config.ConfigWarning.Kind.UNKNOWN_KEY;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import zabra.consensus.quorum.Member;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Idle;
import zabra.server.config.ConfigKey.Refused;

/**
 * Reads the configuration. Later sources override earlier ones: system properties, the file,
 * environment ({@code ZABRA_SET_TICKTIME=2000}), command line ({@code --set tickTime=2000}).
 *
 * <p>The file wins over system properties as in ZooKeeper, which turns each key of the file into a
 * property, replacing any value from the JVM's command line.
 */
public final class ConfigReader {
    /** Our scripts set these properties, and a logback.xml reads them. */
    private static final Set<String> FOR_LOGBACK =
            Set.of("zookeeper.log.dir", "zookeeper.log.file");

    private static final String MISSPELT = "It looks like a misspelt security setting";

    private final Map<String, String> environment;
    private final Properties properties;
    private final Mode mode;

    private enum Mode {
        USUAL,
        STRICT,
        FOR_REPORT
    }

    private ConfigReader(Map<String, String> environment, Properties properties, Mode mode) {
        this.mode = mode;
        this.environment = environment;
        this.properties = properties;
    }

    /** Reads with the environment and the system properties of this process. */
    public static ConfigReader ofThisProcess() {
        return new ConfigReader(System.getenv(), System.getProperties(), Mode.USUAL);
    }

    /** Reads with the given ones instead. */
    public static ConfigReader of(Map<String, String> environment, Properties properties) {
        return new ConfigReader(Map.copyOf(environment), properties, Mode.USUAL);
    }

    /** A reader that is as strict as this one, for another process. */
    ConfigReader with(Map<String, String> variables, Properties others) {
        Map<String, String> all = new HashMap<>(environment);
        all.keySet().removeIf(ConfigReader::setsKey);
        all.putAll(variables);
        return new ConfigReader(all, others, mode);
    }

    /** Whether an environment variable with this name sets a key. */
    public static boolean setsKey(String variable) {
        return variable.startsWith(KeyCatalog.ENVIRONMENT_PREFIX);
    }

    /** A reader that refuses every unknown key, unless {@code config.strict} is false. */
    public ConfigReader strict() {
        return new ConfigReader(environment, properties, Mode.STRICT);
    }

    /**
     * A reader that lists a protection that cannot apply in {@link LoadedConfig#risks}, instead of
     * refusing it. Start no server with its result.
     */
    public ConfigReader forReport() {
        return new ConfigReader(environment, properties, Mode.FOR_REPORT);
    }

    /**
     * Reads everything.
     *
     * @param file {@code zoo.cfg}; null for none
     * @param overrides {@code key=value} as on the command line
     * @throws ConfigException with everything that is wrong
     */
    public LoadedConfig read(Path file, List<String> overrides) throws ConfigException {
        Settings settings = new Settings();
        IndexedKeys families = new IndexedKeys(settings);
        gather(file, overrides, settings, families);
        ServerConfig config = new ConfigAssembly(settings, families).assemble();
        announce(settings);
        Predicate<RawSetting> inForce =
                line -> ProtectionKeys.isInForce(line, settings, config.auth());
        settings.dropDangers(inForce);
        if (mode != Mode.FOR_REPORT) {
            settings.refuseUnapplied(inForce);
        }
        refuseProblems(file, settings);
        if (config.ensemble().isEmpty()) {
            checkAlone(file, config.dirs(), settings);
        }
        boolean updated = config.ensemble().isPresent() && isUpdated(file, settings, families);
        ConfigOrigin origin =
                new ConfigOrigin(
                        frozen(), file, shown(file), overrides, settings, families, config);
        return new LoadedConfig(
                (updated ? updating(config, file) : config).withOrigin(origin), settings.risks());
    }

    /** The process may change its properties later. */
    private ConfigReader frozen() {
        return new ConfigReader(environment, (Properties) properties.clone(), mode);
    }

    /**
     * Reads only the data directories. Offline tools need neither the server's JAAS file nor its
     * key stores.
     *
     * @throws ConfigException if a directory is wrong, or an unknown key would stop the server
     */
    public DataDirs readDirs(Path file) throws ConfigException {
        Settings settings = new Settings();
        IndexedKeys families = new IndexedKeys(settings);
        gather(file, List.of(), settings, families);
        DataDirs dirs = new ConfigAssembly(settings, families).dirs();
        refuseProblems(file, settings);
        return dirs;
    }

    /** The value of {@code cluster.name}; empty if there is none. Other keys may be wrong. */
    public String readClusterName(Path file) throws ConfigException {
        return gather(file).get(EnsembleKeys.CLUSTER_NAME);
    }

    /**
     * The members in the server lines, also those of a dynamic file. It needs no data directory,
     * and other keys may be wrong.
     */
    public List<Member> readMembers(Path file) throws ConfigException {
        Settings settings = new Settings();
        IndexedKeys families = new IndexedKeys(settings);
        gather(file, List.of(), settings, families);
        Path dynamic = settings.get(EnsembleKeys.DYNAMIC_FILE);
        ServerLines lines =
                ServerLines.read(
                        dynamic == null
                                ? families.membership()
                                : DynamicFile.read(dynamic, settings).lines(),
                        settings);
        refuseProblems(file, settings);
        return List.copyOf(lines.members().values());
    }

    /** Whether the servers log in to each other. It needs no JAAS file. */
    public boolean readQuorumLogins(Path file) throws ConfigException {
        return gather(file).get(QuorumSaslKeys.ENABLED);
    }

    private Settings gather(Path file) throws ConfigException {
        Settings settings = new Settings();
        gather(file, List.of(), settings, new IndexedKeys(settings));
        return settings;
    }

    private void gather(Path file, List<String> overrides, Settings settings, IndexedKeys families)
            throws ConfigException {
        fromProperties(settings, families);
        List<RawSetting> unknown = file == null ? List.of() : ZooCfg.take(file, settings, families);
        List<String> variables = fromEnvironment(settings, families);
        fromCommandLine(overrides, settings, families);
        if (settings.has(EnsembleKeys.DYNAMIC_FILE)) {
            families.dropMembersFromProperties();
        }
        for (RawSetting given : unknown) {
            settings.noteUnknown(given);
            if (!Boolean.FALSE.equals(settings.get(BasicKeys.STRICT))) {
                settings.noteMistake(given, unknown(given) + given.hint());
            }
            reportUnknown(given, unknown(given), given.hint(), settings);
        }
        for (String variable : variables) {
            reportUnknown(
                    new RawSetting(
                            variable.substring(KeyCatalog.ENVIRONMENT_PREFIX.length()),
                            environment.get(variable).trim(),
                            "environment " + variable),
                    unknownVariable(variable),
                    "",
                    settings);
        }
    }

    private static void refuseProblems(Path file, Settings settings) throws ConfigException {
        if (!settings.problems().isEmpty()) {
            if (isEmpty(file)) {
                settings.problem(
                        file
                                + " is empty, as a power cut may leave it. Copy it from another"
                                + " server, or from "
                                + file.getFileName()
                                + ".bak if that has text");
            }
            throw new ConfigException(
                    settings.problemKind(),
                    settings.problems(),
                    settings.advice(),
                    settings.firstOrigin());
        }
    }

    /**
     * Without server lines a server runs alone, as ZooKeeper does. But an empty file is no
     * decision.
     */
    private static void checkAlone(Path file, DataDirs dirs, Settings settings)
            throws ConfigException {
        Optional<MemberData> data =
                isEmpty(file) ? MemberData.inOrRestored(dirs) : MemberData.in(dirs.data());
        if (data.isEmpty()) {
            return;
        }
        if (isEmpty(file)) {
            throw new ConfigException(
                    List.of(
                            file
                                    + " is empty. "
                                    + data.get().refusal()
                                    + ". To run alone on purpose, write any line into the file"));
        }
        settings.warn(MEMBERS, "data of a member", data.get().warning());
    }

    private static boolean isEmpty(Path file) {
        try {
            return file != null && Files.isRegularFile(file) && Files.size(file) == 0;
        } catch (IOException e) {
            // The file has just been read, and is gone now.
            return true;
        }
    }

    /** Server lines from other sources would contradict an updated file. */
    private static boolean isUpdated(Path file, Settings settings, IndexedKeys families) {
        if (file == null
                || !settings.get(EnsembleKeys.CONFIG_UPDATE)
                || !settings.get(EnsembleKeys.RECONFIG)) {
            return false;
        }
        Optional<RawSetting> outside =
                families.membership().stream()
                        .filter(line -> !line.origin().startsWith(file + ":"))
                        .findFirst();
        outside.ifPresent(line ->
                settings.warn(
                        MEMBERS,
                        line.setting(),
                        file
                                + " is not updated when the members change, because "
                                + line.name()
                                + " comes from "
                                + line.origin()
                                + ". ZooKeeper would start with the old members. Move the line into"
                                + " the file, or set config.update=false"));
        return outside.isEmpty();
    }

    private static ServerConfig updating(ServerConfig config, Path file) {
        return config.withEnsemble(config.ensemble().map(member -> member.updating(file)));
    }

    /** The file's text without secrets. Errors were reported earlier. */
    private static String shown(Path file) {
        try {
            return file == null ? "" : Secrets.file(TextFile.read(file).text());
        } catch (IOException e) {
            return "";
        }
    }

    private void fromProperties(Settings settings, IndexedKeys families) {
        for (String name : new TreeSet<>(properties.stringPropertyNames())) {
            if (FOR_LOGBACK.contains(name)) {
                continue;
            }
            RawSetting given = RawSetting.ofFlag(name, properties.getProperty(name).trim());
            ConfigKey known = KeyCatalog.asProperty(name);
            if (known != null) {
                settings.put(known, given);
            } else if (name.startsWith(ConfigKey.Names.PREFIX) && !families.takeProperty(given)) {
                fromOtherProperty(given, settings, families);
            }
        }
    }

    private static void fromOtherProperty(
            RawSetting given, Settings settings, IndexedKeys families) {
        Optional<RawSetting> respelled = OtherSpellings.respell(given);
        if (respelled.isPresent()) {
            settings.warn(
                    OTHER_SPELLING,
                    given.setting(),
                    given.origin() + OtherSpellings.warning(respelled.get()));
            put(respelled.get(), settings, families);
        } else if (isOfFile(OtherSpellings.withoutPrefix(given.name()))) {
            settings.warn(
                    NO_EFFECT,
                    given.setting(),
                    settings.withDanger(
                            given,
                            given.origin()
                                    + " has no effect: ZooKeeper reads it only from the"
                                    + " file"));
        } else {
            String text = given.origin() + " is not a known property" + suggestion(given.name());
            if (ProtectionKeys.asksToKeepOut(given)) {
                settings.warnOfUnapplied(
                        ConfigRisk.MISSPELT_PROTECTION, given, withAdvice(text, MISSPELT));
            } else if (ProtectionKeys.resembles(OtherSpellings.withoutPrefix(given.name()))) {
                settings.warnOfRisk(
                        ConfigRisk.MISSPELT_PROTECTION,
                        given.name(),
                        settings.withDanger(given, text));
            } else {
                settings.warn(UNKNOWN_KEY, given.name(), text);
            }
        }
    }

    private static boolean isOfFile(String name) {
        return IndexedKeys.isOfMembership(name) || KeyCatalog.inFile(name) != null;
    }

    /** Returns the variables that match no key. */
    private List<String> fromEnvironment(Settings settings, IndexedKeys families) {
        List<String> unknown = new ArrayList<>();
        for (String variable : new TreeSet<>(environment.keySet())) {
            String name = KeyCatalog.fromEnvironment(variable);
            if (name != null) {
                String value = environment.get(variable).trim();
                put(new RawSetting(name, value, "environment " + variable), settings, families);
            } else if (variable.startsWith(KeyCatalog.ENVIRONMENT_PREFIX)) {
                unknown.add(variable);
            }
        }
        return unknown;
    }

    private static void fromCommandLine(
            List<String> overrides, Settings settings, IndexedKeys families) {
        for (String override : overrides) {
            int equals = override.indexOf('=');
            if (equals <= 0) {
                settings.problem("--set " + override + ": expected key=value");
                continue;
            }
            String name = override.substring(0, equals).trim();
            put(
                    new RawSetting(name, override.substring(equals + 1).trim(), "--set"),
                    settings,
                    families);
        }
    }

    private static void put(RawSetting given, Settings settings, IndexedKeys families) {
        ConfigKey known = KeyCatalog.named(given.name());
        if (known != null) {
            settings.put(known, given);
        } else if (!families.take(given)) {
            OtherSpellings.respell(given)
                    .ifPresentOrElse(
                            respelled -> put(respelled, settings, families),
                            () -> {
                                settings.noteUnknown(given);
                                settings.problem(unknown(given) + "; correct or remove it");
                            });
        }
    }

    private static String unknown(RawSetting given) {
        return given.origin() + ": unknown key " + given.name() + suggestion(given.name());
    }

    private void reportUnknown(RawSetting line, String text, String hint, Settings settings) {
        boolean protects = ProtectionKeys.resembles(line.name());
        String message = withAdvice(text, protects ? MISSPELT : "It has no effect") + hint;
        settings.refuseIfStrict(line, message, mode == Mode.STRICT || protects);
        if (ProtectionKeys.asksToKeepOut(line)) {
            settings.noteUnapplied(line, message);
        }
    }

    private static String withAdvice(String text, String reason) {
        return text + (text.endsWith("?") ? " " : ". ") + reason + ": correct or remove it";
    }

    private static String unknownVariable(String variable) {
        TreeSet<String> variables = new TreeSet<>();
        for (String name : KeyCatalog.names()) {
            variables.add(KeyCatalog.variable(name));
        }
        String nearest = KeySuggestion.to(variable, variables);
        return "environment: "
                + variable
                + " does not match any known key"
                + (nearest == null ? "" : "; did you mean " + nearest + "?");
    }

    private static String suggestion(String name) {
        String nearest = KeySuggestion.to(name, KeyCatalog.names());
        return nearest == null ? "" : "; did you mean " + nearest + "?";
    }

    /** Warns about ignored keys, and reports refused ones. */
    private static void announce(Settings settings) {
        for (Map.Entry<ConfigKey, RawSetting> entry : new ArrayList<>(settings.all().entrySet())) {
            RawSetting given = entry.getValue();
            switch (entry.getKey()) {
                case Applied<?> _ -> {}
                case Idle idle -> {
                    if (!idle.quiet().contains(given.value().toLowerCase(Locale.ROOT))) {
                        announce(idle, given, settings);
                    }
                }
                case Refused refused -> {
                    if (refused.asks().test(given.value())) {
                        settings.problem(settings.say(refused, refused.why()));
                    }
                }
            }
        }
    }

    private static void announce(Idle idle, RawSetting given, Settings settings) {
        String text = given.place() + " has no effect: " + idle.why();
        Optional<ConfigRisk> risk = IgnoredKeys.risk(idle);
        if (risk.equals(Optional.of(ConfigRisk.TLS_SUPPLIER)) && !given.value().isEmpty()) {
            settings.warnOfUnapplied(risk.get(), given, text + ", then remove this setting");
            return;
        }
        String warning = settings.withDanger(IgnoredKeys.danger(idle), given, text);
        risk.ifPresentOrElse(
                known -> settings.warnOfRisk(known, given.setting(), warning),
                () -> settings.warn(NO_EFFECT, given.setting(), warning));
    }
}
