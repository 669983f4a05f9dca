package zabra.tools.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import zabra.peer.access.StoredAccess;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Slice;

/** The lines that show a changed value. */
final class ZnodeValueTest {
    private static List<String> lines(String path, String before, String after) {
        return ZnodeValue.difference(path, value(before), value(after)).stream()
                .map(String::strip)
                .toList();
    }

    private static ZnodeValue value(String text) {
        return new ZnodeValue(text == null ? null : Slice.of(text.getBytes(UTF_8)), Acl.OPEN);
    }

    private static String numbers(int seed) {
        return new Random(seed)
                .ints(50_000)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void aChangeStandsAmongItsNeighbours() {
        String many = "x\n".repeat(5000);
        assertThat(lines("/a", many + "old\n" + many, many + "new\n" + many))
                .endsWith("...", "x", "x", "- old", "+ new", "x", "x", "...")
                .hasSize(9);
    }

    @Test
    void smallDifferencesAreVisible() {
        assertThat(lines("/a", null, "")).containsExactly("data: null -> 0 bytes");
        assertThat(lines("/a", "a", "a\n")).endsWith("a", "+");
        assertThat(lines("/a", "a", "a")).isEmpty();
    }

    @Test
    void aLongLineIsShownAtItsChange() {
        String wide = "x".repeat(100_000);
        assertThat(String.join("\n", lines("/a", wide + "old" + wide, wide + "new" + wide)))
                .contains("xoldx", "xnewx", "shortened")
                .hasSizeLessThan(500);
    }

    @Test
    void largeValuesStayShort() {
        assertThat(lines("/a", numbers(1), numbers(2)))
                .hasSizeLessThan(43)
                .anyMatch(line -> line.startsWith("+ "));
        assertThat(lines("/a", numbers(1), "first\n" + numbers(1) + "\nlast"))
                .hasSize(3)
                .contains("+ first")
                .anyMatch(line -> line.contains("shortened"));
    }

    @Test
    void binaryValuesDifferByTheirChecksums() {
        String zeros = "\0".repeat(1000);
        assertThat(lines("/a", zeros + "a", zeros + "b"))
                .hasSize(3)
                .allMatch(line -> line.length() < 80);
    }

    @Test
    void noValueControlsTheTerminal() {
        for (int letter : new int[] {0x1b, '\r', '\b', 0x7f, 0x9b, 0xa0, 0x2028, 0x202e, 0xe0041}) {
            String text = "a" + Character.toString(letter);
            ZnodeValue value =
                    new ZnodeValue(
                            value(text).data(), List.of(new Acl(1, new Id("x509", text + "\n"))));
            assertThat(ZnodeValue.difference("/a", null, value))
                    .allMatch(line -> line.matches("[ -~]*"));
        }
    }

    @Test
    void accessRulesLoseTheirPasswordHashes() {
        assertThat(lines(StoredAccess.PATH, "", "digest:ann:" + "A".repeat(27) + "="))
                .endsWith("+ digest:ann:x");
    }
}
