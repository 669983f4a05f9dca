package zabra.server.reports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import zabra.json.JsonObject;

/** A JSON object of a report. Fields that this release does not know are passed on. */
public record Row(Map<String, Object> fields) {
    public static Row empty() {
        return new Row(new LinkedHashMap<>());
    }

    public static Row of(Object json) {
        Row row = empty();
        if (json instanceof Map<?, ?> map) {
            map.forEach((name, value) -> row.fields.put(name.toString(), value));
        }
        return row;
    }

    public Row put(String name, Object value) {
        fields.put(name, value instanceof Row row ? row.fields : value);
        return this;
    }

    public Row putRows(String name, List<Row> rows) {
        return put(name, rows.stream().map(Row::fields).toList());
    }

    /** Empty if it is absent. */
    public String text(String name) {
        return Objects.toString(fields.get(name), "");
    }

    /** 0 if it is absent. */
    public double number(String name) {
        return fields.get(name) instanceof Number number ? number.doubleValue() : 0;
    }

    public boolean is(String name) {
        return text(name).equals("true");
    }

    public List<?> list(String name) {
        return fields.get(name) instanceof List<?> list ? list : List.of();
    }

    public Row row(String name) {
        return of(fields.get(name));
    }

    public List<Row> rows(String name) {
        return list(name).stream().map(Row::of).toList();
    }

    public JsonObject json() {
        JsonObject json = new JsonObject();
        fields.forEach(json::put);
        return json;
    }
}
