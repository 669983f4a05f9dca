package zabra.network.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UsersDirectoryTest {
    @TempDir Path directory;

    private Map<String, String> users(Path named) throws IOException {
        Path jaas = directory.resolve(".jaas.conf");
        Files.writeString(
                jaas,
                "Server { a.B required user_bob=\"his\" usersDirectory=\"" + named + "\"; };");
        return JaasSection.read(jaas, "Server").users();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n"})
    void aPasswordOfAMountedSecretStaysAsItWasWritten(String end) throws IOException {
        String password = " a\"b\\n ${user.home};,'ü ";
        Path data = Files.createDirectory(directory.resolve("..data"));
        Files.createSymbolicLink(
                directory.resolve("alice"),
                Files.writeString(data.resolve("alice"), password + end));
        assertThat(users(directory)).isEqualTo(Map.of("alice", password, "bob", "his"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "hidden\nhidden", "hiddenü"})
    void aFileWithoutOnePasswordIsRefusedAndNotShown(String text) throws IOException {
        Files.writeString(directory.resolve("alice"), text, StandardCharsets.ISO_8859_1);
        assertThatIOException()
                .isThrownBy(() -> users(directory))
                .withMessageContaining("alice must")
                .withMessageNotContaining("hidden");
    }

    @Test
    void aMissingDirectoryIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> users(directory.resolve("missing")))
                .withMessageContaining("must be a readable directory");
    }
}
