package zabra.interop.kazoo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;

/** Logs in with a password; needs Debian's python3-kazoo and python3-pure-sasl. */
@EnabledIf(value = "isThere", disabledReason = "needs python3-kazoo and python3-pure-sasl")
final class KazooSaslTest {
    /** Of the system: others do not see its packages. */
    private static final String PYTHON = "/usr/bin/python3";

    private static final String LOG_IN =
            """
            import sys
            from kazoo.client import KazooClient
            from kazoo.security import make_acl
            client = KazooClient(hosts=sys.argv[1], sasl_options={
                'mechanism': 'DIGEST-MD5', 'username': sys.argv[2], 'password': sys.argv[3]})
            try:
                client.start(timeout=30)
            except Exception as refused:
                print(type(refused).__name__)
                sys.exit()
            client.create('/hers', b'1', acl=[make_acl('sasl', sys.argv[2], all=True)])
            print(client.get('/hers')[0].decode())
            client.stop()
            """;

    @TempDir static Path directory;

    private static ServerProcess server;

    @BeforeAll
    static void start() throws IOException {

        Path jaas =
                Files.writeString(
                        directory.resolve("jaas.conf"),
                        "Server { org.apache.zookeeper.server.auth.DigestLoginModule required"
                                + " user_ann=\"4nn\"; };");
        server =
                ServerProcess.start(
                        ServerKind.underTest(),
                        directory.resolve("server"),
                        ServerOptions.defaults()
                                .with(
                                        "authProvider.1",
                                        "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                                .withProperty("java.security.auth.login.config", jaas.toString()));
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    static boolean isThere() {
        try {
            return python("import kazoo, puresasl").isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    private static String python(String script, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(PYTHON, "-c", script);
        builder.command().addAll(java.util.List.of(arguments));
        Process process = builder.redirectErrorStream(true).start();
        byte[] said = process.getInputStream().readAllBytes();
        return new String(said, StandardCharsets.UTF_8).strip();
    }

    @Test
    void aUserOwnsWhatSheCreates() throws IOException {
        assertThat(python(LOG_IN, server.connectString(), "ann", "4nn")).isEqualTo("1");
    }

    @Test
    void aWrongPasswordIsRefused() throws IOException {
        assertThat(python(LOG_IN, server.connectString(), "ann", "gu3ss"))
                .endsWith("AuthFailedError");
        assertThat(server.log()).contains("wrong password");
    }

    @Test
    void theProgramOfTheManualWrites() throws IOException {
        String page = Files.readString(Path.of("../../docs/other-clients.md"));
        String program = page.replaceFirst("(?s).*```python\n(.*?)```.*", "$1");
        String script =
                "import sys\nservers = sys.argv[1]\n"
                        + program
                        + "client.start()\nprint(client.get('/stock')[0].decode())\nclient.stop()";

        assertThat(python(script, server.connectString())).isEqualTo("7");
    }
}
