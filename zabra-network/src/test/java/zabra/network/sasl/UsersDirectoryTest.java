package zabra.network.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UsersDirectoryTest {
    @TempDir Path directory;
    private final List<String> warnings = new ArrayList<>();

    private Map<String, String> users(Path named) throws IOException {
        Path jaas = directory.resolve(".jaas.conf");
        Files.writeString(
                jaas,
                "Server { a.B required user_bob=\"his\" usersDirectory=\"" + named + "\"; };");
        return JaasSection.read(jaas, "Server").users(warnings::add);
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
        assertThat(warnings).singleElement().asString().contains("ends with a space");
    }

    @ParameterizedTest
    @ValueSource(strings = {"# secret", "#secret"})
    void aPasswordThatLooksLikeACommentStaysAPassword(String password) throws IOException {
        Path users = Files.createDirectory(directory.resolve("users"));
        Files.writeString(users.resolve("alice"), password);
        assertThat(users(users)).containsEntry("alice", password);
        assertThat(warnings).hasSize(password.contains(" ") ? 1 : 0);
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

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-8, false"})
    void aFileIsReadAsEditorsSaveIt(String charset, boolean mark) throws IOException {
        Files.writeString(
                directory.resolve("alice"),
                (mark ? "\uFEFF" : "\n") + "hers\r\n\r\n",
                Charset.forName(charset));
        assertThat(users(directory)).containsEntry("alice", "hers");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"alice~", "#alice#", "alice.bak", "alice.dpkg-old"})
    void aCopyMakesNoUser(String name) throws IOException {
        Files.writeString(directory.resolve(name), "hers");
        assertThat(users(directory)).containsOnlyKeys("bob");
        assertThat(warnings).singleElement().asString().contains(name);
    }

    @Test
    void aMissingDirectoryIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> users(directory.resolve("missing")))
                .withMessageContaining("must be a readable directory");
    }
}
