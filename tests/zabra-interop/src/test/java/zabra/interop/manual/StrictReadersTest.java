package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers that share no code with the JDK check the files of {@code zabra certificates}. */
final class StrictReadersTest {
    /**
     * The parser of this library refuses what is not DER. It does not look at the form of the
     * dates.
     */
    private static final String CHECK =
            """
            check() {
                for file in certs/ca.crt certs/*/tls.crt; do
                    /usr/bin/python3 -c 'import sys; from cryptography import x509
            certificate = x509.load_pem_x509_certificate(open(sys.argv[1], "rb").read())
            assert certificate.subject and certificate.public_key() and len(certificate.extensions) > 2' "$file"
                    openssl verify -x509_strict -check_ss_sig -CAfile certs/ca.crt "$file"
                    openssl asn1parse -in "$file" | grep TIME | tr -d ' '
                done
            }
            """;

    private static final String EARLY_GENERALIZED_TIME = "GENERALIZEDTIME:20[0-4]";

    @TempDir Path home;
    private Shell shell;

    @BeforeEach
    void install() throws Exception {
        shell = new Shell(home, Map.of());
    }

    @Test
    void newCertificatesFollowTheRules() throws Exception {
        Files.writeString(
                home.resolve("zoo.cfg"), "server.1=zk1:2888:3888\nserver.2=[fd00::2]:2888:3888\n");

        String said =
                shell.type(
                        home,
                        CHECK
                                + """
                                zabra certificates zoo.cfg certs --client a_b@c --alias '*.example.com'
                                check
                                openssl verify -purpose sslserver -verify_ip fd00::2 -CAfile certs/ca.crt certs/server-2/tls.crt
                                openssl verify -purpose sslserver -verify_hostname a.example.com -CAfile certs/ca.crt certs/server-1/tls.crt
                                openssl verify -purpose sslclient -CAfile certs/ca.crt certs/a_b@c/tls.crt
                                """);

        assertThat(said).contains("UTCTIME").doesNotContainPattern(EARLY_GENERALIZED_TIME);
    }

    @Test
    void anAuthorityOfTheFirstReleaseIsSignedAgain() throws Exception {
        Path released =
                Path.of("../../zabra-cli/src/test/resources/zabra/cli/releases/4bc40b2/certs")
                        .toAbsolutePath();
        String before =
                shell.type(
                        home,
                        CHECK
                                + "cp -R '"
                                + released
                                + "' old; cp -R old certs; check || true; zabra certificates"
                                + " certs");
        assertThat(before)
                .containsPattern(EARLY_GENERALIZED_TIME)
                .contains("ParseError", "Add --renew");

        String said =
                shell.type(
                        home,
                        CHECK
                                + """
                                zabra certificates certs --renew
                                check
                                openssl verify -x509_strict -CAfile certs/server/ca.crt old/alice/tls.crt
                                openssl verify -x509_strict -CAfile old/ca.crt certs/alice/tls.crt
                                """);

        assertThat(said)
                .contains("renewed  certs: the authority", "GENERALIZEDTIME:2126")
                .doesNotContainPattern(EARLY_GENERALIZED_TIME);
    }
}
