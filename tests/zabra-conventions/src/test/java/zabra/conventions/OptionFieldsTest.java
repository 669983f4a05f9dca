package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.List;
import org.junit.jupiter.api.Test;

/** From JDK 26 on, the JVM prints a warning when picocli writes a final field (JEP 500). */
final class OptionFieldsTest {
    /** picocli only reads a {@code Mixin} that has a value. */
    private static final List<String> ANNOTATIONS =
            List.of("Option", "Parameters", "ArgGroup", "Unmatched", "Spec", "ParentCommand");

    @Test
    void noFieldThatPicocliWritesIsFinal() {
        assertThat(Zabra.classes().stream().flatMap(type -> type.getFields().stream()))
                .filteredOn(OptionFieldsTest::isWrittenByPicocli)
                .isNotEmpty()
                .filteredOn(field -> field.getModifiers().contains(JavaModifier.FINAL))
                .isEmpty();
    }

    private static boolean isWrittenByPicocli(JavaField field) {
        return ANNOTATIONS.stream()
                .anyMatch(name -> field.isAnnotatedWith("picocli.CommandLine$" + name));
    }
}
