package zabra.server.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.reports.KeyChange;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.server.config.ConfigKey.Applied;

/**
 * Compares a running configuration with a later reading, and merges the live keys. It reads no
 * file.
 */
public final class ConfigChange {
    private static final List<Applied<?>> TLS_MODES =
            List.of(TlsKeys.BOTH, TlsKeys.SERVERS, TlsKeys.SERVERS_BOTH);

    /**
     * Live keys that may be meant for the new value of a fixed key. They wait while such a key
     * waits.
     */
    private record Dependency(List<Applied<?>> keys, Set<String> fixedKeys) {}

    private static final List<Dependency> DEPENDENCIES =
            List.of(
                    new Dependency(TLS_MODES, certificateKeys()),
                    new Dependency(
                            List.of(
                                    SaslKeys.REQUIRED,
                                    AccessKeys.ENFORCE_AUTH,
                                    AccessKeys.ENFORCE_SCHEMES),
                            loginKeys()),
                    new Dependency(
                            List.of(SaslKeys.SUPER_USER, SaslKeys.SUPER_PASSWORD),
                            names(SaslKeys.JAAS_FILE)),
                    new Dependency(
                            List.of(AccessKeys.SUPER_DIGEST),
                            names(AccessKeys.DIGEST_SCHEME, AccessKeys.DIGEST_ALGORITHM)),
                    new Dependency(
                            List.of(QuorumSaslKeys.PROVES, QuorumSaslKeys.DEMANDS),
                            names(
                                    SaslKeys.JAAS_FILE,
                                    QuorumSaslKeys.ENABLED,
                                    QuorumSaslKeys.SERVER_SECTION,
                                    QuorumSaslKeys.LEARNER_SECTION,
                                    QuorumSaslKeys.SERVICE_PRINCIPAL)),
                    new Dependency(
                            List.of(
                                    SessionKeys.SESSION_TIMEOUT_MIN,
                                    SessionKeys.SESSION_TIMEOUT_MAX),
                            names(BasicKeys.TICK_TIME)));

    private final ServerConfig running;
    private final ServerConfig read;
    private final ConfigOrigin before;
    private final ConfigOrigin after;
    private final Set<String> changed;

    /** The warnings of the later reading that name a {@link ConfigRisk}. */
    private final Set<String> risks;

    /** The live keys that keep their values, with the reasons. */
    private final Map<ConfigKey, String> held = new HashMap<>();

    public ConfigChange(ServerConfig running, LoadedConfig later) {
        this.running = running;
        read = later.config();
        risks = later.risks().keySet();
        before = running.origin();
        after = read.origin();
        changed = before.changedKeys(after);
        if (!tlsPorts(running).equals(tlsPorts(read))) {
            TLS_MODES.forEach(key -> held.put(key, KeyChange.NEEDS_RESTART));
        }
        for (Dependency dependency : DEPENDENCIES) {
            changed.stream()
                    .filter(dependency.fixedKeys::contains)
                    .findFirst()
                    .ifPresent(name ->
                            dependency.keys.forEach(key ->
                                    held.put(
                                            key,
                                            KeyChange.NEEDS_RESTART + ", together with " + name)));
        }
    }

    private static Set<String> names(ConfigKey... keys) {
        return Stream.of(keys)
                .map(key -> key.names().key())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** The keys that decide which certificates a server shows and accepts. */
    private static Set<String> certificateKeys() {
        Set<String> all =
                names(
                        Stream.of(TlsKeys.CLIENT_KEYS, TlsKeys.QUORUM_KEYS)
                                .flatMap(group -> group.all().stream())
                                .filter(key -> !isLive(key))
                                .toArray(ConfigKey[]::new));
        all.removeAll(
                names(
                        TlsKeys.BORING_SSL,
                        TlsKeys.OPEN_SSL,
                        TlsKeys.PORT,
                        TlsKeys.ADDRESS,
                        TlsKeys.HANDSHAKES,
                        TlsKeys.FIPS_MODE));
        return all;
    }

    /** The keys that decide which schemes a client can use. */
    private static Set<String> loginKeys() {
        Set<String> all =
                names(
                        SaslKeys.JAAS_FILE,
                        SaslKeys.SECTION,
                        AccessKeys.DIGEST_SCHEME,
                        AccessKeys.DIGEST_ALGORITHM,
                        TlsKeys.CERTIFICATE,
                        TlsKeys.PORT);
        all.add(ConfigOrigin.AUTH_PROVIDERS);
        return all;
    }

    /** The names of the keys that a reload can apply. */
    public static List<String> liveKeys() {
        return KeyCatalog.applied().stream()
                .filter(ConfigChange::isLive)
                .map(key -> key.names().key())
                .toList();
    }

    /** Only a start gives a port a certificate, or takes the certificate away. */
    private static List<Boolean> tlsPorts(ServerConfig config) {
        return List.of(config.tls().clientPort().takesTls(), serverTls(config).isPresent());
    }

    private static Optional<QuorumTlsOptions> serverTls(ServerConfig config) {
        return config.ensemble().flatMap(own -> own.ports().tls());
    }

    private static boolean isLive(ConfigKey key) {
        return key instanceof Applied<?> known && known.has(ConfigKey.Trait.LIVE);
    }

    private boolean isTaken(ConfigKey key) {
        return isLive(key) && !held.containsKey(key);
    }

    /** The keys for which the later reading has another value. */
    public List<KeyChange> changes() {
        List<KeyChange> all = new ArrayList<>();
        for (String name : changed) {
            ConfigKey key = KeyCatalog.inFile(name);
            all.add(
                    new KeyChange(
                            name,
                            isTaken(key) ? KeyChange.APPLIED : KeyChange.WAITING,
                            shown(before.given, key),
                            shown(after.given, key),
                            isTaken(key)
                                    ? effect(key)
                                    : held.getOrDefault(key, KeyChange.NEEDS_RESTART)));
        }
        return all;
    }

    /** What proves each change for a restart, by the name of the key. */
    public Map<String, Set<Proof>> proofs() {
        Map<String, Set<Proof>> all = new HashMap<>();
        changed.forEach(name -> all.put(name, before.proofsOf(name, after)));
        if (newWarnings().stream().anyMatch(risks::contains)) {
            all.put("an ignored key that zabra check names", Set.of(Proof.NONE));
        }
        return all;
    }

    /** The default of {@code sslQuorum} follows from another key, so a removed line says little. */
    private String effect(ConfigKey key) {
        if (!TlsKeys.SERVERS.equals(key) || after.given.containsKey(key)) {
            return "";
        }
        return serverTls(read).filter(QuorumTlsOptions::calls).isPresent()
                ? "tls.certificate switches TLS on"
                : "TLS is off";
    }

    /** The lines that another source overrides with another value. */
    public List<KeyChange> overridden() {
        List<KeyChange> all = new ArrayList<>();
        after.reading
                .inFile()
                .forEach((key, line) -> {
                    RawSetting used = after.given.get(key);
                    if (used != null && !used.value().equals(line.value())) {
                        all.add(
                                new KeyChange(
                                        line.name(),
                                        KeyChange.OVERRIDDEN,
                                        shown(before.reading.inFile(), key),
                                        Optional.of(line.shown()),
                                        used.origin() + " sets " + used.shown()));
                    }
                });
        return all;
    }

    private static Optional<String> shown(Map<ConfigKey, RawSetting> values, ConfigKey key) {
        return Optional.ofNullable(values.get(key)).map(RawSetting::shown);
    }

    /** The warnings that the server has not logged yet. */
    public List<String> newWarnings() {
        return after.reading.warnings().entrySet().stream()
                .filter(each -> !before.reading.warnings().containsValue(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * The running configuration with the new values of the live keys.
     *
     * @throws ConfigException for each new wrong line, even if a start would only warn of the line
     */
    public ServerConfig merge() throws ConfigException {
        Settings settings = new Settings();
        after.reading
                .mistakes()
                .forEach((line, text) -> {
                    if (!before.reading.mistakes().containsKey(line)) {
                        settings.problem(text);
                    }
                });
        if (serverTls(running).filter(tls -> !tls.calls()).isPresent()
                && serverTls(read).isEmpty()
                && after.given.containsKey(TlsKeys.CERTIFICATE)
                && after.given.containsKey(TlsKeys.SERVERS)) {
            settings.problem(
                    after.given.get(TlsKeys.SERVERS).place()
                            + "=false needs portUnification=true. First set sslQuorum=true on"
                            + " every server and reload. Then remove portUnification");
        }
        before.given.forEach((key, value) -> {
            if (!isTaken(key)) {
                settings.put(key, value);
            }
        });
        after.given.forEach((key, value) -> {
            if (isTaken(key)) {
                settings.put(key, value);
            }
        });
        IndexedKeys families =
                before.families.withSuperUsersOf(
                        isTaken(SaslKeys.SUPER_USER) ? after.families : before.families, settings);
        ServerConfig next = new ConfigAssembly(settings, families).reassemble(running);
        if (!settings.problems().isEmpty()) {
            throw new ConfigException(settings.problems());
        }
        return next.withOrigin(new ConfigOrigin(before, settings, families, after.reading));
    }
}
