package zabra.json;

import java.util.LinkedHashMap;
import java.util.Map;

/** The fields of a JSON object, in the order in which they are written. Not thread-safe. */
public final class JsonObject {
    final Map<String, Object> fields = new LinkedHashMap<>();

    /** Adds a field. {@link JsonFormat#write} lists the types that a value may have. */
    public JsonObject put(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    /** The object in the format {@link JsonFormat#COMPACT}. */
    @Override
    public String toString() {
        return JsonFormat.COMPACT.write(this);
    }
}
