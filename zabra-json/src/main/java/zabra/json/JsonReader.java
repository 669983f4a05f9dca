package zabra.json;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/** Reads a small JSON document. */
public final class JsonReader {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonReader() {}

    /**
     * Returns a map, list, string, number, boolean or null.
     *
     * @throws IOException if the text is not exactly one JSON value
     */
    public static Object read(String text) throws IOException {
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            if (in.nextToken() != null) {
                Object value = value(in);
                if (in.nextToken() == null) {
                    return value;
                }
            }
            throw new IOException("invalid JSON: expected exactly one value");
        } catch (JacksonException e) {
            throw new IOException("invalid JSON: " + reason(e, text), e);
        }
    }

    /** The library's own messages name its classes and settings, and may quote a secret. */
    private static String reason(JacksonException failure, String text) {
        if (failure instanceof StreamConstraintsException || failure.getLocation() == null) {
            return "a value is too long, or nested too deeply";
        }
        long offset = failure.getLocation().getCharOffset();
        return failure instanceof UnexpectedEndOfInputException || offset >= text.length()
                ? "the text ends early"
                : "unexpected text near character " + (offset + 1);
    }

    private static Object value(JsonParser in) {
        return switch (in.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                while (in.nextValue() != JsonToken.END_OBJECT) {
                    fields.put(in.currentName(), value(in));
                }
                yield fields;
            }
            case START_ARRAY -> {
                List<Object> items = new ArrayList<>();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(in));
                }
                yield items;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getNumberValue();
            case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
            case VALUE_NULL -> null;
            default -> in.getString();
        };
    }
}
