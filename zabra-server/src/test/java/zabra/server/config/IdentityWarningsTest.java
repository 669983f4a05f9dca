package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.protocol.Id;
import zabra.tree.acl.DigestAuthProvider;

final class IdentityWarningsTest {

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    load.administrators=sasl:a;x509:/O=E/CN=a           | Write x509:CN=a,O=E
                    load.administrators=x509:CN=a,digest:ops:hush       | not as a list
                    load.administrators=sasl:a;digest:ops:hush          | identity 2: the text
                    load.administrators=sasl:ops # hush                 | part of the name
                    load.administrators=san:spiffe://org/ops            | tls.identityPattern
                    load.administrators=sasl:jÃ¼rgen                    | Latin-1
                    DigestAuthenticationProvider.superDigest=super:hush | form of a hash
                    X509AuthenticationProvider.superUser=CN=a, O=E      | Write CN=a,O=E
                    superUser=ann,bob                                   | not as a list
                    superUser.1=sasl:ann                                | Write ann
                    tls.identityPattern=URI:spiffe://org/*              | write .*
                    tls.identityPattern=URI:spiffe://org/               | whole name
                    """)
    void aMistypedKeyIsAcceptedWithAWarningThatShowsNoSecret(String line, String why) {
        assertThat(String.join("\n", new ReadConfig(directory).lines(line).strict().warnings()))
                .contains(why)
                .doesNotContain("hush");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sasl:a;sasl:b // ;sasl:old           | false
                    sasl:a;sasl:b #;sasl:old             | false
                    sasl:a;sasl:b # was sasl:c;sasl:old  | false
                    sasl:a;sasl:b #sasl:c;sasl:old       | false
                    sasl:a;sasl:b #Bob left;sasl:old     | false
                    sasl:a;sasl:b ## gone;sasl:old       | false
                    sasl:a;sasl:b #2026: gone;sasl:old   | false
                    sasl:a;x509:CN=Team #1;sasl:old      | true
                    """)
    void anAdministratorBehindACommentSignHasNoRight(String list, boolean hasRight) {
        List<String> names =
                new ReadConfig(directory)
                                .lines("load.administrators=" + list)
                                .loaded()
                                .config()
                                .monitor()
                                .administrators()
                                .stream()
                                .map(Id::id)
                                .toList();
        assertThat(names).contains("a");
        assertThat(names.contains("old")).isEqualTo(hasRight);
    }

    @Test
    void aHashMustFitTheAlgorithm() {
        String line =
                "load.administrators=ip:::1;digest:" + DigestAuthProvider.digest("SHA1", "a:b");
        assertThat(new ReadConfig(directory).lines(line).warnings()).isEmpty();
        assertThat(
                        new ReadConfig(directory)
                                .lines(line, "DigestAuthenticationProvider.digestAlg=SHA-256")
                                .warnings())
                .hasSize(1);
    }
}
