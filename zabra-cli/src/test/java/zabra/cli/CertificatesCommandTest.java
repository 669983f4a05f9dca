package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyFactory;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CertificatesCommandTest {
    @TempDir Path home;

    private Run run(String lines, String... options) throws IOException {
        return Run.of(
                Stream.concat(
                                Stream.of(
                                        "certificates",
                                        Files.writeString(home.resolve("zoo.cfg"), lines)
                                                .toString(),
                                        home + "/certs"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private X509Certificate read(String file) throws Exception {
        try (InputStream in = Files.newInputStream(home.resolve("certs/" + file))) {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    @Test
    void aRenewalKeepsTheKeysAndTheNames() throws Exception {
        String lines = "server.1=zk1:2888:3888;10.0.0.1:2181\nserver.2=[fd00::2]:2888:3888;2181\n";
        assertThat(run(lines, "--client=alice", "--alias=zk.example.com", "--valid=2d").code())
                .isZero();
        X509Certificate first = read("server-1/tls.crt");
        assertThat(run(lines).out()).doesNotContain("created", "renewed");
        assertThat(run(lines, "--renew").out()).containsPattern("renewed .*alice: x509:CN=alice");
        X509Certificate second = read("server-1/tls.crt");
        second.verify(read("ca.crt").getPublicKey());
        assertThat(second.getPublicKey()).isEqualTo(first.getPublicKey());
        assertThat(second.getNotAfter()).isAfter(first.getNotAfter());
        assertThat(second.getSubjectAlternativeNames())
                .map(name -> name.get(1).toString())
                .containsExactlyInAnyOrder(
                        "zk1", "10.0.0.1", "zk.example.com", "localhost", "127.0.0.1");
        for (String secret : List.of("ca.key", "server-1/tls.key", "alice/client.pem")) {
            assertThat(
                            PosixFilePermissions.toString(
                                    Files.getPosixFilePermissions(home.resolve("certs/" + secret))))
                    .isEqualTo("rw-------");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "zk1, --client=../x, cannot be a client",
        "zk1, --client=server-1, cannot be a client",
        "zk1, --alias=zk:2181, is no host name",
        "zk1, --renew, nothing to renew",
        "0.0.0.0, --client=a, --alias 1=HOST"
    })
    void wrongInputWritesNothing(String host, String option, String error) throws IOException {
        assertThat(run("server.1=" + host + ":2888:3888", option).err()).contains(error);
        assertThat(home.resolve("certs")).doesNotExist();
    }

    private Run again(String option) {
        return Run.of("certificates", home + "/certs", option);
    }

    private long trusted(String file) throws IOException {
        return Files.readString(home.resolve("certs/" + file))
                .lines()
                .filter(line -> line.contains("BEGIN"))
                .count();
    }

    @Test
    void aLaterRunNeedsNoConfiguration() throws Exception {
        assertThat(again("--renew").code()).isEqualTo(2);
        assertThat(again("--renew").err()).contains("certs' is no directory with an authority");
        run("server.1=zk1:2888:3888", "--client=alice");

        assertThat(again("--renew").out())
                .containsPattern("renewed .*server-1: zk1,")
                .containsPattern("renewed .*alice");
        assertThat(again("--alias=zk").out())
                .containsPattern("renewed .*server-1: .*zk,")
                .containsPattern("kept .*alice");
        assertThat(home.resolve("certs/server")).doesNotExist();
    }

    @Test
    void theAuthorityIsReplacedInThreeStepsAndOnlyInTheirOrder() throws Exception {
        run("", "--client=alice");
        X509Certificate old = read("ca.crt");
        assertThat(again("--authority=switch").err()).contains("is --authority add, not switch");

        for (int i = 0; i < 2; i++) {
            assertThat(again("--authority=add").out()).containsPattern("updated .*alice");
        }
        assertThat(trusted("server/ca.crt")).isEqualTo(2);
        read("alice/tls.crt").verify(old.getPublicKey());
        assertThat(again("--authority=remove").err()).contains("is --authority switch");

        byte[] interrupted = Files.readAllBytes(home.resolve("certs/alice/tls.crt"));
        assertThat(again("--authority=switch").out()).containsPattern("renewed .*alice");
        Files.write(home.resolve("certs/alice/tls.crt"), interrupted);
        assertThat(again("--authority=remove").err()).contains("alice still has");
        assertThat(again("--authority=switch").code()).isZero();
        assertThat(trusted("alice/ca.pem")).isEqualTo(2);
        assertThat(again("--authority=add").err()).contains("is --authority remove");
        assertThat(again("--renew").out()).contains("is unfinished", "First give each client");

        assertThat(again("--authority=remove").code()).isZero();
        assertThat(trusted("ca.crt") + trusted("server/ca.crt") + trusted("alice/ca.pem"))
                .isEqualTo(3);
        assertThat(read("alice/ca.pem").getPublicKey()).isNotEqualTo(old.getPublicKey());
        read("server/tls.crt").verify(read("alice/ca.pem").getPublicKey());
        assertThat(home.resolve("certs/ca.next.key")).doesNotExist();
        assertThat(again("--authority=remove").err()).contains("no replacement of the authority");
    }

    @Test
    void aMissingNextKeyDoesNotPassForASwitch() throws Exception {
        run("");
        again("--authority=add");
        Path away = Files.move(home.resolve("certs/ca.next.key"), home.resolve("away"));

        assertThat(again("--authority=switch").err()).contains("ca.next.key is missing");
        assertThat(again("--authority=remove").err()).contains("is --authority switch");

        Files.move(away, home.resolve("certs/ca.next.key"));
        assertThat(again("--authority=switch").out()).containsPattern("renewed .*server");
    }

    @Test
    void aLaterRunInventsNoServer() throws Exception {
        run("server.1=zk1:2888:3888");
        Files.move(home.resolve("certs/server-1"), home.resolve("zk1"));

        assertThat(again("--client=bob").out()).containsPattern("created .*bob");
        assertThat(home.resolve("certs/server")).doesNotExist();
    }

    @Test
    void anAuthorityWithoutItsKeyIsNotReplaced() throws IOException {
        assertThat(run("").code()).isZero();
        Files.delete(home.resolve("certs/ca.key"));
        assertThat(run("").err()).contains("only one of ca.crt and ca.key");
    }

    /** The last bytes of a key are its public point, as in the certificate. */
    private boolean hasPublicKey(String key, String certificate) throws Exception {
        String point = HexFormat.of().formatHex(read(certificate).getPublicKey().getEncoded());
        return HexFormat.of()
                .formatHex(keyBytes(key))
                .endsWith(point.substring(point.length() - 130));
    }

    private byte[] keyBytes(String file) throws IOException {
        return Base64.getMimeDecoder()
                .decode(Files.readString(home.resolve("certs/" + file)).split("-----", -1)[2]);
    }

    @Test
    void eachKeyHasItsPublicKeyAndARenewalAddsItToAnOldFile() throws Exception {
        run("", "--client=alice");
        Map<String, String> keys =
                Map.of(
                        "ca.key",
                        "ca.crt",
                        "server/tls.key",
                        "server/tls.crt",
                        "alice/client.pem",
                        "alice/tls.crt");
        KeyFactory factory = KeyFactory.getInstance("EC");
        for (String key : keys.keySet()) {
            assertThat(hasPublicKey(key, keys.get(key))).as(key).isTrue();
            var parsed =
                    (ECPrivateKey) factory.generatePrivate(new PKCS8EncodedKeySpec(keyBytes(key)));
            byte[] old =
                    factory.generatePrivate(new ECPrivateKeySpec(parsed.getS(), parsed.getParams()))
                            .getEncoded();
            Files.writeString(
                    home.resolve("certs/" + key),
                    "-----BEGIN PRIVATE KEY-----\n"
                            + Base64.getMimeEncoder().encodeToString(old)
                            + "\n-----END PRIVATE KEY-----\n");
            assertThat(hasPublicKey(key, keys.get(key))).as(key).isFalse();
        }
        var shared = PosixFilePermissions.fromString("rw-r-----");
        Files.setPosixFilePermissions(home.resolve("certs/server/tls.key"), shared);

        assertThat(again("--renew").code()).isZero();

        for (String key : keys.keySet()) {
            assertThat(hasPublicKey(key, keys.get(key))).as(key).isTrue();
        }
        assertThat(Files.getPosixFilePermissions(home.resolve("certs/server/tls.key")))
                .isEqualTo(shared);
    }
}
