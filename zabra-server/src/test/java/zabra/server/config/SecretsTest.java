package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keyStore.password=s3cr3t",
                "# ssl.keyStore.password=s3cr3t",
                "  ! ## ssl.keyStore.password : a s3cr3t",
                "# the old password was s3cr3t",
                "# s3cr3t",
                "monitor.token=s3cr3t",
                "# -Dzookeeper.DigestAuthenticationProvider.superDigest=super:s3cr3t",
                "# ssl.keyStore.password=a\\\n#   s3cr3t",
                "# C:\\\nssl.keyStore.password=s3cr3t",
                "tickTime=2000\rssl.keyStore.password=s3cr3t",
                "ssl.keyStore.pass\\\n  word=s3cr3t",
                "ssl.keyStore.p\\u0061ssword=s3cr3t",
                "dataLogDir=/a\\\\\nssl.keyStore.password=s3cr3t",
                "dataLogDir=/a\\\nssl.keyStore.password = a s3cr3t",
                "dataLogDir=/a # password: s3cr3t",
                "snapCount=5 ssl.keyStore.password=s3cr3t"
            })
    void noPasswordOfTheFileIsShown(String lines) {
        LoadedConfig loaded = new ReadConfig(directory).lines(lines, "maxClientCnxns=7").loaded();
        assertThat(loaded.config().origin().text() + loaded.warnings() + loaded.settings())
                .doesNotContain("s3cr3t");
        assertThat(loaded.config().origin().text()).endsWith("\nmaxClientCnxns=7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"s3cr3t", "dataLogDir=/a # s3cr3t", "console.links=1=https://a/s3cr3t/"})
    void theFileIsShownWithoutFreeText(String line) {
        assertThat(new ReadConfig(directory).lines(line).loaded().config().origin().text())
                .doesNotContain("s3cr3t");
    }

    @Test
    void knownKeysAreShownAsTheyAre() {
        String text =
                """
                4lw.commands.whitelist = srvr, mntr\r

                ssl.keyStore.location=/run/secrets/k.p12
                ssl.keyStore.passwordPath=/run/password
                """;
        assertThat(new ReadConfig(directory).lines(text).loaded().config().origin().text())
                .endsWith(text);
    }

    @Test
    void anUnknownProviderShowsNoPassword() {
        assertThat(
                        new ReadConfig(directory)
                                .lines("authProvider.1=A ssl.keyStore.password=s3cr3t")
                                .problems()
                                .toString())
                .contains("authProvider.1")
                .doesNotContain("s3cr3t");
    }

    @Test
    void anInvalidServerLineShowsNoPassword() {
        assertThat(
                        new ReadConfig(directory)
                                .lines("server.1=a:1:2 # password=s3cr3t")
                                .problems()
                                .toString())
                .contains("server.1")
                .doesNotContain("s3cr3t");
    }

    @ParameterizedTest
    @CsvSource({
        "2000, 2000",
        "'srvr, mntr', 'srvr,mntr'",
        "/a.jks # hunter2, /a.jks ***",
        "Logs=https://a:hunter2@b, Logs=https://***"
    })
    void aValueLosesCommentsAndUrls(String value, String shown) {
        assertThat(Secrets.withoutFreeText(value)).isEqualTo(shown);
    }
}
