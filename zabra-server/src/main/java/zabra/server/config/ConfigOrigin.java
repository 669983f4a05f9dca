package zabra.server.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.network.client.ClientPortOptions;
import zabra.server.config.ConfigKey.Applied;

/** Where a configuration has come from, so that a running server can read it again. Immutable. */
public final class ConfigOrigin {
    /** The name of a change in any of the keys {@code authProvider.…}. */
    static final String AUTH_PROVIDERS = "authProvider";

    /**
     * A change of the members moves these keys into the server lines, without changing their
     * effect.
     */
    private static final Pattern IN_SERVER_LINES =
            Pattern.compile("dynamicConfigFile|peerType|(c|secureC)lientPort(Address)?");

    /**
     * Adding or removing one of these keys counts as a change even with its default value, because
     * the line itself affects the check of host names, switches the purge off, or admits unlisted
     * servers.
     */
    private static final List<ConfigKey> COUNTS_IF_SET =
            List.of(
                    TlsKeys.FIPS_MODE,
                    TlsKeys.OF_SERVERS.names,
                    StorageKeys.PURGE_INTERVAL,
                    EnsembleKeys.MEMBER_ADMIT);

    /** What the last accepted reading has found. See {@link Settings}. */
    record Reading(
            Map<ConfigKey, RawSetting> inFile,
            Map<String, String> mistakes,
            Map<String, ConfigWarning> warnings) {}

    /** The origin of a configuration that a program has made: no file, and no key. */
    public static final ConfigOrigin NONE = new ConfigOrigin();

    private final ConfigReader reader;
    private final Optional<Path> file;
    private final String text;
    private final boolean repeatable;
    private final List<String> overrides;
    private final List<AppliedSetting> applied;
    final Map<ConfigKey, RawSetting> given;
    final IndexedKeys families;
    final Reading reading;

    /** The port that an embedding program has put in the place of the file's port. */
    private final Optional<ClientPortOptions> ownPort;

    private final Map<String, Object> derived = new TreeMap<>();

    private ConfigOrigin() {
        reader = ConfigReader.of(Map.of(), new Properties());
        file = Optional.empty();
        text = "";
        repeatable = false;
        overrides = List.of();
        applied = List.of();
        given = Map.of();
        families = new IndexedKeys(new Settings());
        reading = new Reading(Map.of(), Map.of(), Map.of());
        ownPort = Optional.empty();
    }

    ConfigOrigin(
            ConfigReader reader,
            Path file,
            String text,
            List<String> overrides,
            Settings settings,
            IndexedKeys families,
            ServerConfig config) {
        this.reader = reader;
        this.file = Optional.ofNullable(file);
        this.text = text;
        this.overrides = List.copyOf(overrides);
        repeatable = file == null || Files.isRegularFile(file);
        applied = settings.applied();
        given = new LinkedHashMap<>(settings.all());
        this.families = families;
        reading =
                new Reading(
                        new LinkedHashMap<>(settings.inFile()),
                        new LinkedHashMap<>(settings.mistakes()),
                        new LinkedHashMap<>(settings.warningsByText()));
        ownPort = Optional.empty();
        derived.put(AUTH_PROVIDERS, schemes(families));
        derived.put("superUser", families.superUsers());
        derived.put("clientPort", address(config.clientPort()));
        derived.put("secureClientPort", address(config.tls().securePort()));
    }

    /** The same origin after a change of live keys. */
    ConfigOrigin(ConfigOrigin before, Settings settings, IndexedKeys families, Reading reading) {
        this(before, settings, families, reading, before.ownPort);
    }

    private ConfigOrigin(
            ConfigOrigin before,
            Settings settings,
            IndexedKeys families,
            Reading reading,
            Optional<ClientPortOptions> ownPort) {
        reader = before.reader;
        file = before.file;
        text = before.text;
        overrides = before.overrides;
        repeatable = before.repeatable;
        this.ownPort = ownPort;
        applied = settings.applied();
        given = new LinkedHashMap<>(settings.all());
        this.families = families;
        this.reading = reading;
        derived.putAll(before.derived);
        derived.put("superUser", families.superUsers());
        ownPort.ifPresent(port -> derived.put("clientPort", address(port)));
    }

    /** Each later reading gets this port, too, because the program would set it at a restart. */
    ConfigOrigin withClientPort(ClientPortOptions port) {
        return repeatable
                ? new ConfigOrigin(this, settings(), families, reading, Optional.of(port))
                : this;
    }

    /** Records that JMX has set a key of this configuration, so that a reload lists the key. */
    public static ServerConfig noteJmx(ServerConfig config, String key, String value) {
        return config.withOrigin(config.origin().with(new RawSetting(key, value, "JMX")));
    }

    private ConfigOrigin with(RawSetting value) {
        Settings settings = settings();
        settings.put(KeyCatalog.inFile(value.name()), value);
        return new ConfigOrigin(this, settings, families, reading);
    }

    /** The value of {@code config.watch}. */
    public boolean isWatched() {
        return settings().get(BasicKeys.WATCH);
    }

    /** Whether {@code member.admit} is set, to any value. */
    public boolean hasMemberAdmit() {
        return given.containsKey(EnsembleKeys.MEMBER_ADMIT);
    }

    /** Whether {@code snapSizeLimitInKb} is set, to any value. */
    public boolean hasSnapshotSize() {
        return given.containsKey(StorageKeys.SNAP_SIZE);
    }

    boolean hasPurgeInterval() {
        return given.containsKey(StorageKeys.PURGE_INTERVAL);
    }

    private static String address(ClientPortOptions port) {
        boolean everywhere = !port.isListening() || port.isOnAllAddresses();
        return (everywhere ? "" : port.host()) + ":" + port.port();
    }

    public Optional<Path> file() {
        return file;
    }

    /** The text of the file at the start, without secrets; empty if there was no file. */
    public String text() {
        return text;
    }

    /** What an operator should know, one line each, in the order of the settings. */
    public List<String> warnings() {
        return List.copyOf(reading.warnings().keySet());
    }

    /** The keys that were given and take effect, without secrets. */
    public List<AppliedSetting> applied() {
        return applied;
    }

    /** The warnings of ignored settings with which more clients get in, or less is recorded. */
    public List<String> dangers() {
        return warnings().stream().filter(Danger::begins).toList();
    }

    /** False for a pipe, and for {@link #NONE}. */
    public boolean isRepeatable() {
        return repeatable;
    }

    /** Reads the files as they are now, with the flags and the variables of another process. */
    public LoadedConfig readAgain(Map<String, String> variables, Properties properties)
            throws ConfigException {
        return readWith(reader.with(variables, properties));
    }

    /** Reads the files as they are now, with the flags and the environment of the first time. */
    public LoadedConfig readAgain() throws ConfigException {
        return readWith(reader);
    }

    private LoadedConfig readWith(ConfigReader next) throws ConfigException {
        LoadedConfig loaded = next.read(file.orElse(null), overrides);
        return new LoadedConfig(
                ownPort.map(loaded.config()::withClientPort).orElse(loaded.config()),
                loaded.risks());
    }

    /**
     * The keys that have another value in a later reading. It does not compare the server lines.
     */
    public Set<String> changedKeys(ConfigOrigin later) {
        Set<String> changed = new TreeSet<>();
        Stream.concat(given.keySet().stream(), later.given.keySet().stream())
                .forEach(key -> {
                    if (key instanceof Applied<?> known
                            && !written(key).equals(later.written(key))
                            && (!Objects.equals(value(known), later.value(known))
                                    || (COUNTS_IF_SET.contains(key)
                                            && given.containsKey(key)
                                                    != later.given.containsKey(key)))) {
                        changed.add(key.names().key());
                    }
                });
        changed.removeIf(IN_SERVER_LINES.asMatchPredicate());
        derived.keySet().stream()
                .filter(key -> !derived.get(key).equals(later.derived.get(key)))
                .forEach(changed::add);
        return changed;
    }

    /** What proves the change of one of the {@link #changedKeys}. */
    public Set<Proof> proofsOf(String name, ConfigOrigin later) {
        // A server may gain schemes and super users. Nothing shows who needs a removed one.
        if (derived.get(name) instanceof Set<?> some
                && !Direction.MORE.includes(some, later.derived.get(name))) {
            return Set.of(Proof.NONE);
        }
        if (name.equals(AUTH_PROVIDERS)) {
            return Set.of(Proof.START);
        }
        return KeyCatalog.inFile(name) instanceof Applied<?> key
                        && key.direction().includes(value(key), later.value(key))
                ? key.proofs()
                : Set.of(Proof.NONE);
    }

    private static Set<String> schemes(IndexedKeys families) {
        Map<String, Boolean> schemes =
                new TreeMap<>(
                        Map.of(
                                "ensemble",
                                families.hasEnsembleScheme(),
                                "key",
                                families.hasKeyScheme(),
                                "sasl",
                                families.hasSaslScheme(),
                                "x509",
                                families.hasX509Scheme()));
        schemes.values().removeIf(isThere -> !isThere);
        return schemes.keySet();
    }

    private Optional<String> written(ConfigKey key) {
        return Optional.ofNullable(given.get(key)).map(RawSetting::value);
    }

    private Object value(Applied<?> key) {
        return key.equals(TlsKeys.SERVERS)
                ? new TlsAssembly(settings()).callsWithTls()
                : settings().get(key);
    }

    private Settings settings() {
        Settings settings = new Settings();
        given.forEach(settings::put);
        return settings;
    }
}
