package zabra.json;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts records to JSON objects and back. Each component is a field of the same name. An empty
 * {@link Optional} is left out.
 */
public final class JsonRecords {
    /** The fields of this component stand directly in the enclosing object. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Inline {}

    /** This component is null if its field is null or missing. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface OrNull {}

    /** Keeps the components, because Java copies them and parses their annotations at each call. */
    private static final ClassValue<List<RecordComponent>> COMPONENTS =
            new ClassValue<>() {
                @Override
                protected List<RecordComponent> computeValue(Class<?> type) {
                    return List.of(type.getRecordComponents());
                }
            };

    private JsonRecords() {}

    public static JsonObject write(Record record) {
        JsonObject json = new JsonObject();
        for (RecordComponent component : COMPONENTS.get(record.getClass())) {
            Object value;
            try {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true);
                value = accessor.invoke(record);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("cannot read " + component, e);
            }
            if (value instanceof Optional<?> optional && optional.isEmpty()) {
                continue;
            }
            if (component.isAnnotationPresent(Inline.class)) {
                json.fields.putAll(((JsonObject) toJson(value)).fields);
            } else {
                json.put(component.getName(), toJson(value));
            }
        }
        return json;
    }

    private static Object toJson(Object value) {
        return switch (value) {
            case Record record -> write(record);
            case Optional<?> optional -> toJson(optional.orElseThrow());
            case List<?> list -> list.stream().map(JsonRecords::toJson).toList();
            case null, default -> value;
        };
    }

    /**
     * Converts a result of {@link JsonReader} to a public record. Unknown fields are ignored. A
     * missing text, list or map is empty. A number or a flag that may be missing must be an {@link
     * Optional}.
     *
     * @throws IllegalArgumentException if another number or flag is missing, or an enum is unknown
     */
    public static <R> R read(Class<R> type, Object json) {
        Map<?, ?> fields = json instanceof Map<?, ?> map ? map : Map.of();
        List<Class<?>> types = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : COMPONENTS.get(type)) {
            boolean inline = component.isAnnotationPresent(Inline.class);
            Object field = inline ? json : fields.get(component.getName());
            boolean isNull = field == null && component.isAnnotationPresent(OrNull.class);
            types.add(component.getType());
            values.add(
                    isNull
                            ? null
                            : fromJson(component.getName(), component.getGenericType(), field));
        }
        try {
            return type.getConstructor(types.toArray(Class<?>[]::new))
                    .newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot create " + type, e);
        }
    }

    private static Object fromJson(String name, Type type, Object json) {
        if (type instanceof ParameterizedType generic) {
            Type item = generic.getActualTypeArguments()[0];
            if (generic.getRawType().equals(Optional.class)) {
                return Optional.ofNullable(json).map(value -> fromJson(name, item, value));
            } else if (generic.getRawType().equals(Map.class)) {
                return json instanceof Map<?, ?> ? json : Map.of();
            }
            List<?> items = json instanceof List<?> list ? list : List.of();
            return items.stream().map(value -> fromJson(name, item, value)).toList();
        }

        if (type instanceof Class<?> kind && kind.isEnum()) {
            return Stream.of(kind.getEnumConstants())
                    .filter(constant -> constant.toString().equals(json))
                    .findFirst()
                    .orElseThrow(() -> invalid(name));
        }
        return switch (type.getTypeName()) {
            case "java.lang.String" -> Objects.toString(json, "");
            case "boolean", "java.lang.Boolean" -> required(name, Boolean.class, json);
            case "int", "java.lang.Integer" -> required(name, Number.class, json).intValue();
            case "long", "java.lang.Long" -> required(name, Number.class, json).longValue();
            case "double", "java.lang.Double" -> required(name, Number.class, json).doubleValue();
            default -> read((Class<?>) type, json);
        };
    }

    private static <T> T required(String name, Class<T> type, Object json) {
        if (!type.isInstance(json)) {
            throw invalid(name);
        }
        return type.cast(json);
    }

    private static IllegalArgumentException invalid(String name) {
        return new IllegalArgumentException("the field " + name + " is missing or invalid");
    }
}
