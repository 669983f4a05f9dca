package zabra.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exact bytes of each format, and what the reader refuses. */
class JsonTest {
    private static final String TEXT = "\"\\/\n\t\b\033\177\205é" + (char) 0x2028 + (char) 0xd800;

    @Test
    void compactEscapesOnlyWhatJsonRequires() {
        assertThat(JsonFormat.COMPACT.write(TEXT))
                .isEqualTo("\"\\\"\\\\/\\u000a\\u0009\\u0008\\u001b" + TEXT.substring(7) + "\"");
    }

    @Test
    void indentedEscapesAllControlCharacters() {
        assertThat(JsonFormat.INDENTED.write(TEXT))
                .isEqualTo(
                        "\"\\\"\\\\/\\n\\t\\u0008\\u001B\\u007F\\u0085é\\u2028"
                                + (char) 0xd800
                                + "\"");
    }

    @Test
    void eachFormatHasItsSpacesAndDecimals() {
        JsonObject object = new JsonObject().put("a", 0.5).put("b", null);
        assertThat(JsonFormat.SPACED.write(object)).isEqualTo("{\"a\": 0.500, \"b\": null}");
        List<Object> list = List.of(object, List.of(), Map.of(), 7L, true);
        assertThat(JsonFormat.COMPACT.write(list))
                .isEqualTo("[{\"a\":0.500,\"b\":null},[],{},7,true]");
        assertThat(JsonFormat.INDENTED.write(list))
                .isEqualTo("[ {\n  \"a\" : 0.5,\n  \"b\" : null\n}, [ ], { }, 7, true ]");
    }

    @Test
    void writesDeepTrees() {
        Object tree = 1;
        for (int i = 0; i < 1100; i++) {
            tree = Stream.of(tree);
        }
        assertThat(JsonFormat.COMPACT.write(tree))
                .isEqualTo("[".repeat(1100) + 1 + "]".repeat(1100));
    }

    @Test
    void readsWhatItWrites() throws IOException {
        Object value = Map.of("a", Map.of("b", Arrays.asList(1, 0.5, null, true)), "c", TEXT);
        assertThat(JsonReader.read(JsonFormat.INDENTED.write(value))).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[1,", "{\"a\":}", "{} {}", "<html>"})
    void refusesInvalidText(String text) {
        assertThatThrownBy(() -> JsonReader.read(text)).isInstanceOf(IOException.class);
    }
}
