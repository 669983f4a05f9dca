package zabra.cli;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Describes JSON by the path and the type of each field, such as {@code .servers[].id number}. */
final class JsonFields {
    private JsonFields() {}

    /** Takes a result of {@link zabra.json.JsonReader}. */
    static Set<String> of(Object json) {
        Set<String> fields = new TreeSet<>();
        add("", json, fields);
        return fields;
    }

    /** The released fields that are gone, or have another type. */
    static List<String> lost(Collection<String> released, Set<String> today) {
        return released.stream().filter(field -> !today.contains(field)).toList();
    }

    private static void add(String path, Object value, Set<String> fields) {
        if (value instanceof Map<?, ?> object) {
            object.forEach((name, field) -> add(path + "." + name, field, fields));
        } else if (value instanceof List<?> list) {
            list.forEach(item -> add(path + "[]", item, fields));
        }
        if (!path.isEmpty()) {
            fields.add(path + " " + type(value));
        }
    }

    private static String type(Object value) {
        return switch (value) {
            case null -> "null";
            case Map<?, ?> _ -> "object";
            case List<?> _ -> "list";
            case Number _ -> "number";
            case Boolean _ -> "boolean";
            default -> "text";
        };
    }
}
