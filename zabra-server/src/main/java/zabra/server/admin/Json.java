package zabra.server.admin;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import zabra.protocol.Printable;

/**
 * Writes maps, lists, text, numbers, booleans and null as JSON, laid out as ZooKeeper's admin
 * server does: there are readers that look for lines.
 */
final class Json {
    private final StringBuilder out = new StringBuilder(1000);

    private Json() {}

    static String text(Object value) {
        Json json = new Json();
        json.write(value, "");
        return json.out.toString();
    }

    private void write(Object value, String indent) {
        switch (value) {
            case null -> out.append("null");
            case Map<?, ?> map when map.isEmpty() -> out.append("{ }");
            case Map<?, ?> map -> object(map, indent);
            case Collection<?> list when list.isEmpty() -> out.append("[ ]");
            case Collection<?> list -> array(list, indent);
            case Boolean truth -> out.append(truth);
            case Double decimal when !Double.isFinite(decimal) -> out.append("0.0");
            case Number number -> out.append(number);
            default -> quote(value.toString());
        }
    }

    private void object(Map<?, ?> map, String indent) {
        String inner = indent + "  ";
        String before = "{\n";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.append(before).append(inner);
            quote(entry.getKey().toString());
            out.append(" : ");
            write(entry.getValue(), inner);
            before = ",\n";
        }
        out.append('\n').append(indent).append('}');
    }

    private void array(Collection<?> list, String indent) {
        String before = "[ ";
        for (Object item : list) {
            out.append(before);
            write(item, indent);
            before = ", ";
        }
        out.append(" ]");
    }

    private void quote(String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            switch (letter) {
                case '"', '\\' -> out.append('\\').append(letter);
                case '\n' -> out.append("\\n");
                case '\t' -> out.append("\\t");
                case '\r' -> out.append("\\r");
                default -> {
                    if (Printable.isControl(letter)) {
                        out.append(String.format(Locale.ROOT, "\\u%04X", (int) letter));
                    } else {
                        out.append(letter);
                    }
                }
            }
        }
        out.append('"');
    }
}
