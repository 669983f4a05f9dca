package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.fixtures.PlantedBug;

/**
 * Most planted bugs are searched only in long runs, so this test says at once when one no longer
 * fits the code. It lies here because this module has all others on its class path.
 */
final class PlantedBugsFitTest {
    @TempDir Path directory;

    @ParameterizedTest
    @MethodSource("zabra.fixtures.PlantedBug#all")
    void eachTextIsOnceInItsFile(PlantedBug bug) throws IOException {
        for (var changed : bug.sources().entrySet()) {
            assertThat(changed.getValue()).isNotEqualTo(Files.readString(changed.getKey()));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("zabra.fixtures.PlantedBug#all")
    void eachBugCompiles(PlantedBug bug) throws IOException {
        bug.compile(directory);
    }

    @Test
    void eachBugHasItsOwnName() throws IOException {
        assertThat(PlantedBug.all()).extracting(PlantedBug::name).doesNotHaveDuplicates();
    }

    @Test
    void aTextMayHaveOtherSpacesThanTheFile() throws IOException {
        assertThat(bug("- a = 1; int\n- b\n+ c\n- 2\n+").sources())
                .containsValue("class A { int c = ; }");
    }

    @Test
    void aBugThatDoesNotFitIsRefused() {
        assertThatThrownBy(() -> bug("- long\n+").sources()).hasMessageContaining("0 times");
        assertThatThrownBy(() -> bug("- int\n+").sources()).hasMessageContaining("2 times");
        assertThatThrownBy(() -> bug("- 1\n+ gone").compile(directory))
                .hasMessageContaining("does not compile");
        assertThatThrownBy(() -> bug("- 1\n+ 3\n- 2")).hasMessageContaining("no replacement");
    }

    private PlantedBug bug(String replacements) throws IOException {
        Files.writeString(directory.resolve("A.java"), "class A { int a = 1;\n    int b = 2; }");
        return new PlantedBug("bug example\nin A.java\n" + replacements, directory);
    }
}
