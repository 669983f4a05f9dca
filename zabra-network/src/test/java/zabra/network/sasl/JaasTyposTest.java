package zabra.network.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JaasTyposTest {
    @TempDir Path directory;

    private List<String> typos(String line, Charset charset) throws IOException {
        String text = "Server { /* one\r\n two */ Digest required\r\n" + line + ";\r\n};";
        return JaasTypos.in(Files.writeString(directory.resolve("jaas.conf"), text, charset));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\u00a0\u00a0user_b=\"secret\" | UTF-8 | a no-break space",
                "user_b\u202f=\"secret\" | UTF-8 | a no-break space",
                "user_b=\"secret\"\u200b | UTF-8 | a no-break space or another invisible character"
                        + " (U+200B)",
                "user_c=\u201csecret\u201d | UTF-8 | a curly quote",
                "user_c=\u201e1secret\" | UTF-8 | a curly quote",
                "user_c=\u2018secret word\u2019 | UTF-8 | a curly quote",
                "user_c=\u201csecret\u201d | windows-1252 | a character that is not UTF-8"
            })
    void aTypoIsNamedWithItsLineButNotItsText(String line, String charset, String cause)
            throws IOException {
        assertThat(typos(line, Charset.forName(charset)))
                .singleElement()
                .asString()
                .contains("jaas.conf: line 3 has " + cause)
                .doesNotContain("secret");
    }

    @Test
    void commentsLettersAndQuotedPasswordsAreNoTypos() throws IOException {
        String line =
                "user_j\u00f6rg=\"\u201ca\u00a0\\\"\u201d\" /* \u00a0 */ // J\u00f6rg\u2019s\n";
        assertThat(typos(line, UTF_8)).isEmpty();
    }
}
