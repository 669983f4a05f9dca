package zabra.server.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds a declared key by any of its names. */
final class KeyCatalog {
    /** The prefix of variables that set a key. It avoids those of container service links. */
    static final String ENVIRONMENT_PREFIX = "ZABRA_SET_";

    /** The groups of applied keys. */
    static final List<KeyGroup> GROUPS =
            List.of(
                    BasicKeys.KEYS,
                    EnsembleKeys.KEYS,
                    SessionKeys.KEYS,
                    RequestKeys.KEYS,
                    StorageKeys.KEYS,
                    ZnodeKeys.KEYS,
                    AccessKeys.KEYS,
                    TlsKeys.CLIENT_KEYS,
                    SaslKeys.KEYS,
                    TlsKeys.QUORUM_KEYS,
                    QuorumSaslKeys.KEYS,
                    MonitorKeys.KEYS);

    private static final Map<String, ConfigKey> IN_FILE = new HashMap<>();
    private static final Map<String, ConfigKey> NAMED = new HashMap<>();
    private static final Map<String, ConfigKey> AS_PROPERTY = new HashMap<>();
    private static final Map<String, String> FROM_ENVIRONMENT = new HashMap<>();

    static {
        List<ConfigKey> all = new ArrayList<>(applied());
        all.addAll(IgnoredKeys.all());
        all.addAll(RefusedKeys.all());
        for (ConfigKey known : all) {
            put(IN_FILE, known.names().key(), known);
            for (String name : known.names().all()) {
                put(NAMED, name, known);
                FROM_ENVIRONMENT.putIfAbsent(variable(name), name);
            }
            for (String name : known.names().asProperty()) {
                put(AS_PROPERTY, name, known);
            }
        }
    }

    private KeyCatalog() {}

    private static void put(Map<String, ConfigKey> map, String name, ConfigKey known) {
        if (map.put(name, known) != null) {
            throw new IllegalStateException("key " + name + " is declared twice");
        }
    }

    /** The key that has this name in a file; null for none. */
    static ConfigKey inFile(String name) {
        return IN_FILE.get(name);
    }

    /** The key that has this name on the command line, among others; null for none. */
    static ConfigKey named(String name) {
        return NAMED.get(name);
    }

    /** The key that this system property sets; null for none. */
    static ConfigKey asProperty(String name) {
        return AS_PROPERTY.get(name);
    }

    /** The name that {@code ZABRA_SET_…} stands for; null for none. */
    static String fromEnvironment(String variable) {
        return FROM_ENVIRONMENT.get(variable);
    }

    /** The environment variable that sets the key of this name. */
    static String variable(String name) {
        // An underscore for whatever a variable's name may not hold. A regular expression would
        // slow down each start.
        StringBuilder variable = new StringBuilder(ENVIRONMENT_PREFIX);
        String upper = name.toUpperCase(Locale.ROOT);
        for (int i = 0; i < upper.length(); i++) {
            char c = upper.charAt(i);
            variable.append((c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ? c : '_');
        }
        return variable.toString();
    }

    /** Every name of every key, sorted. */
    static SortedSet<String> names() {
        return new TreeSet<>(NAMED.keySet());
    }

    /** Every declared key once. */
    static Collection<ConfigKey> keys() {
        return IN_FILE.values();
    }

    /** The keys that take effect. */
    static List<ConfigKey.Applied<?>> applied() {
        List<ConfigKey.Applied<?>> all = new ArrayList<>();
        for (KeyGroup group : GROUPS) {
            all.addAll(group.all());
        }
        return all;
    }
}
