package zabra.tools.load;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import zabra.json.JsonObject;

/** A JSON object of a report. Fields that this release does not know are passed on. */
public record Row(Map<String, Object> fields) {
    static Row empty() {
        return new Row(new LinkedHashMap<>());
    }

    static Row of(Object json) {
        Row row = empty();
        if (json instanceof Map<?, ?> map) {
            map.forEach((name, value) -> row.fields.put(name.toString(), value));
        }
        return row;
    }

    Row put(String name, Object value) {
        fields.put(name, value instanceof Row row ? row.fields : value);
        return this;
    }

    Row putRows(String name, List<Row> rows) {
        return put(name, rows.stream().map(Row::fields).toList());
    }

    /** Empty if it is absent. */
    public String text(String name) {
        return Objects.toString(fields.get(name), "");
    }

    /** 0 if it is absent. */
    double number(String name) {
        return fields.get(name) instanceof Number number ? number.doubleValue() : 0;
    }

    boolean is(String name) {
        return text(name).equals("true");
    }

    List<?> list(String name) {
        return fields.get(name) instanceof List<?> list ? list : List.of();
    }

    Row row(String name) {
        return of(fields.get(name));
    }

    List<Row> rows(String name) {
        return list(name).stream().map(Row::of).toList();
    }

    public JsonObject json() {
        JsonObject json = new JsonObject();
        fields.forEach(json::put);
        return json;
    }
}
