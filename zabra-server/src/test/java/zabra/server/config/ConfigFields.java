package zabra.server.config;

import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The values in a configuration by their paths, such as {@code auth.enforceEnabled}. */
final class ConfigFields {
    private ConfigFields() {}

    static Map<String, String> of(ServerConfig config) throws ReflectiveOperationException {
        Map<String, String> fields = new TreeMap<>();
        add("", config, fields);
        // A released accessor that is no longer a component.
        add("purge.intervalHours", config.purge().intervalHours(), fields);
        return fields;
    }

    private static void add(String path, Object value, Map<String, String> fields)
            throws ReflectiveOperationException {
        switch (value) {
            case Optional<?> optional when optional.isPresent() ->
                    add(path, optional.get(), fields);
            case Record group -> {
                for (RecordComponent part : group.getClass().getRecordComponents()) {
                    part.getAccessor().setAccessible(true);
                    add(
                            (path.isEmpty() ? "" : path + ".") + part.getName(),
                            part.getAccessor().invoke(group),
                            fields);
                }
            }
            case Set<?> set ->
                    fields.put(
                            path, set.stream().map(String::valueOf).sorted().toList().toString());
            case null, default -> fields.put(path, String.valueOf(value));
        }
    }
}
