package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.admin.operations.Operations;
import zabra.admin.verdict.Assessment;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;

/**
 * A released reply can still be read, and its fields keep their names and types. The samples have
 * every field, also those that a healthy server leaves out. For a new release, run {@link #main},
 * and store the new lines of its output in a new file.
 */
final class ReleasedRepliesTest {
    private static Map<String, Class<? extends Record>> replies() {
        Map<String, Class<? extends Record>> replies = new LinkedHashMap<>();
        Operations.all().forEach(operation -> replies.put(operation.toString(), operation.reply()));
        replies.put("zabra status", Assessment.class);
        return replies;
    }

    /** Each line has an operation, a colon and its reply. */
    static Stream<String> released() throws IOException, URISyntaxException {
        List<String> lines = new ArrayList<>();
        for (String name :
                List.of(
                        "replies-4bc40b2.txt",
                        "replies-7d51370.txt",
                        "replies-823f9c5.txt",
                        "replies-c9cbf67.txt")) {
            Path file = Path.of(ReleasedRepliesTest.class.getResource(name).toURI());
            lines.addAll(Files.readAllLines(file));
        }
        return lines.stream();
    }

    @ParameterizedTest(name = "[{index}]")
    @MethodSource("released")
    void aReplyKeepsItsFields(String line) throws IOException {
        String[] parts = line.split(": ", 2);
        assertThat(replies()).containsKey(parts[0]);
        Object released = JsonReader.read(parts[1]);
        Record reply = JsonRecords.read(replies().get(parts[0]), released);
        assertThat(
                        JsonFields.lost(
                                JsonFields.of(released),
                                JsonFields.of(
                                        JsonReader.read(JsonRecords.write(reply).toString()))))
                .as(parts[0])
                .isEmpty();
    }

    private static Object filled(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            Object item = filled(arguments[arguments.length - 1]);
            if (generic.getRawType().equals(Optional.class)) {
                return Optional.of(item);
            }
            return generic.getRawType().equals(Map.class) ? Map.of("key", item) : List.of(item);
        }
        return switch (type.getTypeName()) {
            case "java.lang.String" -> "a";
            case "boolean", "java.lang.Boolean" -> true;
            case "int", "java.lang.Integer" -> 1;
            case "long", "java.lang.Long", "java.lang.Number" -> 1L;
            case "double", "java.lang.Double" -> 1.5;
            default -> filledRecord((Class<?>) type);
        };
    }

    private static Record filledRecord(Class<?> type) throws ReflectiveOperationException {
        List<Class<?>> types = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            types.add(component.getType());
            values.add(filled(component.getGenericType()));
        }
        return (Record)
                type.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
    }

    public static void main(String[] args) throws ReflectiveOperationException {
        for (var reply : replies().entrySet()) {
            System.out.println(
                    reply.getKey() + ": " + JsonRecords.write(filledRecord(reply.getValue())));
        }
    }
}
