package zabra.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JavaSearchTest {
    @Test
    void findsAJdkThatAWindowsInstallerHasUnpacked(@TempDir Path programs) throws IOException {
        Path home = programs.resolve("Eclipse Adoptium/jdk-25");
        Path java =
                Files.createFile(Files.createDirectories(home.resolve("bin")).resolve("java.exe"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.3\"\r\n");
        assertThat(JavaSearch.usualHomes(Map.of("PROGRAMFILES", programs.toString())))
                .contains(home);
        assertThat(JavaSearch.firstSuitable(List.of(home))).isEqualTo(java);
    }

    @Test
    void removesQuotesAndSkipsAVariableThatIsNoPath(@TempDir Path home) throws IOException {
        assertThat(
                        JavaSearch.usualHomes(
                                Map.of("JAVA11_HOME", "\0", "JAVA25_HOME", "\"" + home + "\"")))
                .contains(home);
    }

    @Test
    void aMissingJavaIsExplained(@TempDir Path home) throws IOException {
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"21.0.4\"");
        assertThatThrownBy(() -> JavaSearch.firstSuitable(List.of(home)))
                .hasMessageContainingAll("need Java 25", home.toString(), "ZABRA_JAVA_HOME");
    }
}
