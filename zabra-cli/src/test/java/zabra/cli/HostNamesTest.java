package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.FourLetterWord;
import zabra.client.Sockets;
import zabra.fixtures.OwnPorts;
import zabra.network.http.HttpClient;
import zabra.network.tls.ClientAuth;
import zabra.network.tls.NameRules;
import zabra.network.tls.StoreOptions;
import zabra.network.tls.TlsContext;
import zabra.network.tls.TlsOptions;
import zabra.server.ZabraServer;

/** Each user of host names gives the same answer. A second JVM gets the names from a file. */
@Tag("slow")
final class HostNamesTest {
    private static final List<String> NAMED =
            List.of("zoo1", "ZOO1.", "stack_zoo1", "STACK_Zoo1", "stack_zoo1.", "a_b.my.test");
    private static final List<String> OTHERS =
            List.of("zoo2", "stack_zoo2", "common_name", "a.b_c.my.test", "127.0.0.1");

    @Test
    void allUsersAcceptTheSameNames(@TempDir Path directory) throws Exception {
        Path hosts = directory.resolve("hosts");
        Files.write(hosts, names().map(name -> "127.0.0.1 " + name).toList());
        Path output = directory.resolve("output");
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Djdk.net.hosts.file=" + hosts,
                                "-cp",
                                System.getProperty("java.class.path"),
                                HostNamesTest.class.getName(),
                                directory.toString(),
                                String.valueOf(OwnPorts.next()))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }

        assertThat(Files.readAllLines(directory.resolve("accepted")))
                .hasSize(5)
                .allSatisfy(line -> assertThat(line).endsWith(" accepts " + NAMED));
    }

    private static Stream<String> names() {
        return Stream.concat(NAMED.stream(), OTHERS.stream());
    }

    /** Starts a server, and writes which names each user accepts. */
    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        int health = Integer.parseInt(arguments[1]);
        TlsContext tls = certify(directory);
        List<String> lines = new ArrayList<>();
        try (ZabraServer server =
                TestServer.start(
                        directory.resolve("data"),
                        "preAllocSize=0",
                        "health.port=" + health,
                        "tls.certificate=" + directory.resolve("tls.crt"),
                        "tls.key=" + directory.resolve("tls.key"),
                        "tls.authority=" + directory.resolve("ca.crt"))) {
            int port = server.clientPort();
            HttpClient pages = HttpClient.secure(() -> tls, false);
            Map<String, Predicate<String>> users = new LinkedHashMap<>();
            users.put("a server", host -> tls.nameFaults(List.of(host)).isEmpty());
            users.put("a health check", host -> pages.get(host, health, "/livez").isPresent());
            users.put("a word", host -> answersWord(tls, host, port));
            users.put("a session", host -> runs("ls / --server", host, port, directory));
            String bench =
                    "bench mix --quiet --connections=1 --threads=1 --znodes=1 --operations=1";
            users.put(
                    "bench", host -> runs(bench + " --warmup=0 --connect", host, port, directory));
            users.forEach((user, accepts) ->
                    lines.add(user + " accepts " + names().filter(accepts).toList()));
        }
        Files.write(directory.resolve("accepted"), lines);
    }

    private static TlsContext certify(Path directory) throws Exception {
        X509Bundle authority = CommandsByTlsTest.authority();
        X509Bundle own =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=common_name")
                        .addExtensionOctetString(
                                "2.5.29.17",
                                false,
                                alternativeNames("zoo1", "stack_zoo1", "*.my.test"))
                        .buildIssuedBy(authority);
        Files.writeString(directory.resolve("tls.crt"), own.getCertificatePEM());
        Files.writeString(directory.resolve("tls.key"), own.getPrivateKeyPEM());
        Path trusted =
                Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM());
        Path keys = directory.resolve("own.pem");
        Files.writeString(keys, own.getPrivateKeyPEM() + own.getCertificatePEM());
        return TlsContext.read(
                new TlsOptions(
                        StoreOptions.of("keys", keys),
                        Optional.of(StoreOptions.of("authority", trusted)),
                        List.of("TLSv1.3"),
                        List.of(),
                        ClientAuth.NONE,
                        NameRules.UNCHECKED,
                        TlsOptions.Revocation.UNCHECKED,
                        Optional.empty(),
                        Optional.empty(),
                        TlsOptions.Provider.JDK));
    }

    /** Encodes short host names in DER, because the builder refuses an underscore. */
    private static byte[] alternativeNames(String... hosts) {
        StringBuilder names = new StringBuilder();
        for (String host : hosts) {
            names.append((char) 0x82).append((char) host.length()).append(host);
        }
        return names.insert(0, new char[] {0x30, (char) names.length()})
                .toString()
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean answersWord(TlsContext tls, String host, int port) {
        try {
            InetSocketAddress server = InetSocketAddress.createUnresolved(host, port);
            return FourLetterWord.ask(server, "srvr", 10_000, Sockets.tls(tls.context(), true))
                    .contains("Mode:");
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean runs(String command, String host, int port, Path files) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.addAll(List.of(host + ":" + port, "--tls", files.toString()));
        return Run.of(words.toArray(String[]::new)).code() == 0;
    }
}
