package zabra.json;

import java.io.StringWriter;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.core.util.Separators;
import tools.jackson.core.util.Separators.Spacing;
import zabra.protocol.Printable;

/** Writes JSON. Scripts search the output as text, so spaces and escapes must not change. */
public enum JsonFormat {
    /** One line without spaces. Fractions have three decimals. */
    COMPACT,
    /** Like {@link #COMPACT}, with a space after each colon and between fields. */
    SPACED,
    /** One field on each line, as ZooKeeper's admin server writes it. */
    INDENTED;

    /**
     * Keeps two small buffers between calls. Nesting has no limit, because a tree of znodes has
     * none.
     */
    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .recyclerPool(JsonRecyclerPools.newBoundedPool(2))
                    .streamWriteConstraints(
                            StreamWriteConstraints.builder()
                                    .maxNestingDepth(Integer.MAX_VALUE)
                                    .build())
                    .build();

    private static final Escapes OWN_ESCAPES = new Escapes(false);
    private static final Escapes ADMIN_ESCAPES = new Escapes(true);

    /**
     * Writes a {@link JsonObject}, map, collection, stream, number, boolean or null. Any other
     * value becomes a string.
     */
    public String write(Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(new Spaces(), text)) {
            out.setCharacterEscapes(this == INDENTED ? ADMIN_ESCAPES : OWN_ESCAPES);
            write(value, out);
        }
        return text.toString();
    }

    private void write(Object value, JsonGenerator out) {
        switch (value) {
            case null -> out.writeNull();
            case String text -> out.writeString(text);
            case Integer number -> out.writeNumber(number.intValue());
            case Long number -> out.writeNumber(number.longValue());
            case JsonObject object -> write(object.fields, out);
            case Map<?, ?> map -> {
                out.writeStartObject();
                map.forEach((name, field) -> write(field, out.writeName(name.toString())));
                out.writeEndObject();
            }
            case Collection<?> items -> writeArray(items.iterator(), out);
            case Stream<?> items -> writeArray(items.iterator(), out);
            case Boolean truth -> out.writeBoolean(truth);
            case Double number when this == INDENTED ->
                    out.writeNumber(Double.isFinite(number) ? number.toString() : "0.0");
            case Double number -> out.writeNumber(String.format(Locale.ROOT, "%.3f", number));
            case Number number -> out.writeNumber(number.toString());
            default -> out.writeString(value.toString());
        }
    }

    private void writeArray(Iterator<?> items, JsonGenerator out) {
        out.writeStartArray();
        while (items.hasNext()) {
            write(items.next(), out);
        }
        out.writeEndArray();
    }

    private final class Spaces extends ObjectWriteContext.Base {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return switch (JsonFormat.this) {
                case COMPACT -> null;
                case SPACED ->
                        new DefaultPrettyPrinter(
                                        Separators.createDefaultInstance()
                                                .withObjectNameValueSpacing(Spacing.AFTER)
                                                .withObjectEntrySpacing(Spacing.AFTER))
                                .withObjectIndenter(null);
                case INDENTED ->
                        new DefaultPrettyPrinter()
                                .withObjectIndenter(new DefaultIndenter("  ", "\n"));
            };
        }
    }

    private static final class Escapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        /** Whether to escape as ZooKeeper's admin server does. */
        private final boolean admin;

        private final int[] codes = standardAsciiEscapesForJSON();
        private final SerializedString[] ascii = new SerializedString[codes.length];

        Escapes(boolean admin) {
            this.admin = admin;
            for (int c = 0; c < codes.length; c++) {
                ascii[c] = asHex(c);
                codes[c] = ascii[c] == null ? codes[c] : ESCAPE_CUSTOM;
            }
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return codes;
        }

        @Override
        public SerializedString getEscapeSequence(int c) {
            return c < ascii.length ? ascii[c] : asHex(c);
        }

        /** Null if the character needs no such escape. */
        private SerializedString asHex(int c) {
            if (!(admin ? Printable.isControl(c) && "\n\r\t".indexOf(c) < 0 : c < ' ')) {
                return null;
            }
            HexFormat hex = admin ? HexFormat.of().withUpperCase() : HexFormat.of();
            return new SerializedString("\\u" + hex.toHexDigits((char) c));
        }
    }
}
