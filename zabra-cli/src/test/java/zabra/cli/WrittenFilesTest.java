package zabra.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.fixtures.OwnPorts;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;
import zabra.tools.access.RuleFile;
import zabra.tools.connect.ClientSettings;
import zabra.tools.keys.BackupKeys;
import zabra.tools.s3.Bucket;
import zabra.tools.s3.Retries;

/**
 * Each file that a person writes, in each form in which people save it. A form gives the result of
 * the clean file, or a message that names the cause.
 */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs named pipes")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class WrittenFilesTest {
    private static final String KEY =
            "AGE-SECRET-KEY-1K5K7CJHSXKMLEH28VTHUSXV30Z793RHMPYEJQ3YJD2UKKN3CJTLSU9SA79";
    private static final String MEMBERS = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
    private static final String LOGIN_MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule";
    private static final String WIDE = "it is saved as UTF-16; save it as UTF-8";

    /** The form does not exist for this kind of file. */
    private static final String NONE = "";

    /** Gets the text and the sign of a comment. */
    @SuppressWarnings("ImmutableEnumChecker")
    enum Form {
        CLEAN((text, _) -> text.getBytes(UTF_8)),
        CRLF((text, _) -> text.replace("\n", "\r\n").getBytes(UTF_8)),
        CR((text, _) -> text.replace("\n", "\r").getBytes(UTF_8)),
        NO_LAST_BREAK((text, _) -> text.stripTrailing().getBytes(UTF_8)),
        BLANK_LINES((text, _) -> (text + "\n\n").getBytes(UTF_8)),
        SPACES((text, _) -> text.replace("\n", " \t\n").getBytes(UTF_8)),
        NO_BREAK_SPACE((text, _) -> (text.stripTrailing() + "\u00a0\n").getBytes(UTF_8)),
        MARK((text, _) -> ("\ufeff" + text).getBytes(UTF_8)),
        POWERSHELL((text, _) -> ("\ufeff" + text.replace("\n", "\r\n")).getBytes(UTF_16LE)),
        BIG_ENDIAN((text, _) -> ("\ufeff" + text).getBytes(UTF_16BE)),
        UTF_8_COMMENT((text, sign) -> (sign + " für Jörg\n" + text).getBytes(UTF_8)),
        LATIN_COMMENT((text, sign) -> (sign + " für Jörg\n" + text).getBytes(ISO_8859_1)),
        PIPE((text, _) -> text.getBytes(UTF_8));

        private final BiFunction<String, String, byte[]> save;

        Form(BiFunction<String, String, byte[]> save) {
            this.save = save;
        }
    }

    interface Reader {
        /** Returns what the product has understood, with its warnings. */
        String read(Path file) throws Exception;
    }

    /**
     * @param comment the sign of a comment; empty if the file has none
     * @param causes what the product says of each form that does not give {@code expected}
     */
    record Kind(
            String name,
            String text,
            String comment,
            Reader reader,
            String expected,
            Map<Form, String> causes) {
        @Override
        public String toString() {
            return name;
        }
    }

    @TempDir static Path home;
    private static ZabraServer server;
    private static String certificate;
    private static String privateKey;

    @BeforeAll
    static void aServerAndCertificates() throws Exception {
        server = start("data");
        X509Bundle bundle =
                new CertificateBuilder()
                        .subject("CN=zk")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        char[] password = "secret".toCharArray();
        try (OutputStream out = Files.newOutputStream(home.resolve("store.p12"))) {
            bundle.toKeyStore(password).store(out, password);
        }
        certificate = bundle.getCertificatePEM().replace("\r", "").stripTrailing() + "\n";
        privateKey = bundle.getPrivateKeyPEM().replace("\r", "").stripTrailing() + "\n";
        Files.writeString(
                home.resolve("client.jaas"),
                "Client { " + LOGIN_MODULE + " required username=ann password=secret; };");
        Files.writeString(
                home.resolve("client.properties"),
                "java.security.auth.login.config=" + home.resolve("client.jaas"));
    }

    @BeforeAll
    static void aLauncherWhoseJavaPrintsItsArguments() throws IOException {
        Scripts.install(home, "zabra", "zkEnv.sh");
        Files.createFile(Files.createDirectory(home.resolve("lib")).resolve("a.jar"));
        Path java = Files.createDirectories(home.resolve("jre/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(home.resolve("jre/release"), "JAVA_VERSION=\"25.0.3\"\n");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static ZabraServer start(String data, String... settings) throws Exception {
        return TestServer.start(
                home.resolve(data),
                Stream.concat(
                                Stream.of(
                                        "admin.enableServer=false",
                                        "preAllocSize=64",
                                        "forceSync=no"),
                                Stream.of(settings))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @MethodSource({"filesOfZooKeeper", "filesOfCommands", "filesOfLogins", "filesOfOtherPrograms"})
    void eachFormGivesTheSameResultOrItsCause(Kind kind) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        for (Form form : Form.values()) {
            String wanted = kind.causes().getOrDefault(form, kind.expected());
            if (wanted.equals(NONE)
                    || (kind.comment().isEmpty() && form.name().endsWith("COMMENT"))) {
                continue;
            }
            Path file = Files.createTempDirectory(home, "").resolve(kind.name());
            byte[] saved = form.save.apply(kind.text(), kind.comment());
            file = form == Form.PIPE ? Pipes.write(file, saved) : Files.write(file, saved);
            String result;
            try {
                result = kind.reader().read(file);
            } catch (Exception e) {
                result = String.valueOf(e.getMessage());
            }
            if (kind.causes().containsKey(form)) {
                softly.assertThat(result).as("%s", form).contains(wanted);
            } else {
                softly.assertThat(result).as("%s", form).isEqualTo(wanted);
            }
        }
        softly.assertAll();
    }

    /** These have ZooKeeper's encoding, Latin-1. A server reads its files again, so no pipe. */
    static List<Kind> filesOfZooKeeper() {
        Map<Form, String> causes =
                Map.of(
                        Form.POWERSHELL, WIDE,
                        Form.BIG_ENDIAN, WIDE,
                        Form.NO_BREAK_SPACE, "non-breaking space",
                        Form.PIPE, NONE);
        return List.of(
                new Kind(
                        "zoo.cfg",
                        "dataDir=/d\nclientPort=2182\n",
                        "#",
                        file ->
                                read(file).config().dirs().data()
                                        + " "
                                        + read(file).config().clientPort().port(),
                        "/d 2182",
                        causes),
                new Kind(
                        "zoo.cfg.dynamic",
                        MEMBERS,
                        "#",
                        file ->
                                member(
                                        Files.writeString(file.resolveSibling("myid"), "2"),
                                        "dynamicConfigFile=" + file),
                        "2 of 3",
                        causes),
                new Kind(
                        "myid",
                        "2\n",
                        "",
                        file -> member(file, MEMBERS),
                        "2 of 3",
                        Map.of(Form.POWERSHELL, WIDE, Form.BIG_ENDIAN, WIDE, Form.PIPE, NONE)),
                new Kind(
                        "client.properties",
                        "zookeeper.ssl.keyStore.location="
                                + home.resolve("store.p12")
                                + "\n"
                                + "zookeeper.ssl.keyStore.password=secret\n"
                                + "zookeeper.client.secure=true\n",
                        "#",
                        WrittenFilesTest::usesTls,
                        "true []",
                        Map.of(
                                Form.POWERSHELL,
                                WIDE,
                                Form.BIG_ENDIAN,
                                WIDE,
                                Form.NO_BREAK_SPACE,
                                "line 3: characters beyond ASCII")));
    }

    static List<Kind> filesOfCommands() throws IOException {
        String export =
                """
                {"format":"zabra-export","version":1,"root":"/shop"}
                {"path":"/shop","data":"grün","acl":["world:anyone:cdrwa"],"kind":"persistent"}
                {"end":true,"znodes":1,"instant":true,"crc32c":"edited"}
                """;
        return List.of(
                new Kind(
                        "auth-file",
                        "digest:ann:secret\n",
                        "",
                        file -> identities(server, "--auth-file", file),
                        "[digest: ann]",
                        Map.of()),
                new Kind(
                        "backup.key",
                        KEY + "\n",
                        "#",
                        file -> BackupKeys.read(file).id(),
                        BackupKeys.of(Map.of(BackupKeys.VARIABLE, KEY)).id(),
                        Map.of()),
                new Kind(
                        "rules",
                        "[shop]\nclient sasl:ann\nsubtree /grün all\n",
                        "#",
                        file -> RuleFile.read(file).replaceFirst("^#.*\n", ""),
                        "[shop]\nclient sasl:ann\nsubtree /grün all\n",
                        Map.of(Form.LATIN_COMMENT, "line 1: the text is not UTF-8")),
                new Kind("export", export, "", WrittenFilesTest::imported, "grün", Map.of()),
                new Kind(
                        "members",
                        MEMBERS,
                        "!",
                        file ->
                                run(
                                        "shell",
                                        "--server=127.0.0.1:" + server.clientPort(),
                                        "reconfig",
                                        "-file",
                                        file.toString()),
                        run(
                                "shell",
                                "--server=127.0.0.1:" + server.clientPort(),
                                "reconfig",
                                "-members",
                                "1=a:1:2"),
                        Map.of()));
    }

    /** A password has all characters of its line, and Java reads the JAAS file. */
    static List<Kind> filesOfLogins() {
        String section = "Server {\n" + LOGIN_MODULE + " required\n%s;\n};\n";
        String space = "ends with a space";
        return List.of(
                new Kind(
                        "jaas.conf",
                        section.formatted("user_ann=secret"),
                        "//",
                        WrittenFilesTest::login,
                        "[sasl: ann]",
                        Map.of(
                                Form.MARK,
                                "begins with a byte-order mark",
                                Form.POWERSHELL,
                                WIDE,
                                Form.BIG_ENDIAN,
                                WIDE,
                                Form.NO_BREAK_SPACE,
                                "line 4 has a no-break space",
                                Form.PIPE,
                                NONE)),
                new Kind(
                        "ann",
                        "secret\n",
                        "",
                        file ->
                                login(
                                        Files.writeString(
                                                home.resolve("users.jaas"),
                                                section.formatted(
                                                        "usersDirectory=\""
                                                                + file.getParent()
                                                                + "\""))),
                        "[sasl: ann]",
                        Map.of(Form.SPACES, space, Form.NO_BREAK_SPACE, space, Form.PIPE, NONE)),
                new Kind(
                        "password",
                        "secret\n",
                        "",
                        file ->
                                serves(
                                        "ssl.keyStore.location=" + home.resolve("store.p12"),
                                        "ssl.keyStore.passwordPath=" + file),
                        "serves",
                        Map.of(
                                Form.SPACES,
                                "password",
                                Form.NO_BREAK_SPACE,
                                "password",
                                Form.PIPE,
                                NONE)),
                new Kind(
                        "ca.crt",
                        certificate,
                        "#",
                        file ->
                                serves(
                                        "ssl.keyStore.location=" + home.resolve("store.p12"),
                                        "ssl.keyStore.password=secret",
                                        "ssl.trustStore.location=" + file),
                        "serves",
                        Map.of(Form.POWERSHELL, WIDE, Form.BIG_ENDIAN, WIDE, Form.PIPE, NONE)),
                new Kind(
                        "server.pem",
                        certificate + privateKey,
                        "#",
                        file -> serves("ssl.keyStore.location=" + file),
                        "serves",
                        Map.of(Form.POWERSHELL, WIDE, Form.BIG_ENDIAN, WIDE, Form.PIPE, NONE)));
    }

    /** Bash and AWS's SDK read these files, and do so again and again. */
    static List<Kind> filesOfOtherPrograms() {
        String carriageReturn = "has a carriage return";
        String wide = "is saved as UTF-16";
        return List.of(
                new Kind(
                        "java.env",
                        "SERVER_JVMFLAGS=-Dmine=1\n",
                        "#",
                        WrittenFilesTest::checkedFlags,
                        "-Dmine=1",
                        Map.of(
                                Form.CRLF, carriageReturn,
                                Form.CR, carriageReturn,
                                Form.NO_BREAK_SPACE, "has a no-break space",
                                Form.MARK, "begins with a byte-order mark",
                                Form.POWERSHELL, wide,
                                Form.BIG_ENDIAN, wide,
                                Form.PIPE, NONE)),
                new Kind(
                        "credentials",
                        "[default]\naws_secret_access_key = secret\naws_access_key_id = ann\n",
                        "#",
                        WrittenFilesTest::signingKey,
                        "ann",
                        Map.of(Form.PIPE, NONE)));
    }

    /** The warnings of the launcher's check, and the flag that Java has got. */
    private static String checkedFlags(Path file) throws IOException {
        Path config =
                Files.writeString(file.resolveSibling("zoo.cfg"), "dataDir=" + file.getParent());
        ProcessBuilder check =
                new ProcessBuilder("bash", "bin/zabra", "server", "--check", config.toString())
                        .directory(home.toFile())
                        .redirectErrorStream(true);
        check.environment().clear();
        check.environment().put("PATH", Scripts.PATH);
        return new String(check.start().getInputStream().readAllBytes(), UTF_8)
                .lines()
                .filter(line -> line.startsWith("warning: ") || line.startsWith("-Dmine"))
                .collect(Collectors.joining("\n"));
    }

    /**
     * The id of the key that signs a request to a bucket. The bucket answers with the signature.
     */
    private static String signingKey(Path file) throws IOException {
        HttpServer s3 =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        s3.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        byte[] body =
                                exchange.getRequestHeaders()
                                        .getFirst("Authorization")
                                        .getBytes(UTF_8);
                        exchange.sendResponseHeaders(200, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        s3.start();
        try {
            Map<String, String> variables =
                    Map.of(
                            "HOME",
                            home.toString(),
                            "AWS_SHARED_CREDENTIALS_FILE",
                            file.toString(),
                            "AWS_ENDPOINT_URL",
                            "http://127.0.0.1:" + s3.getAddress().getPort(),
                            "AWS_REGION",
                            "us-east-1",
                            "AWS_EC2_METADATA_DISABLED",
                            "true");
            byte[] signature = Bucket.open("bucket", variables, Retries.few(_ -> {})).get("key");
            return new String(signature, UTF_8).replaceFirst(".*Credential=([^/]*)/.*", "$1");
        } finally {
            s3.stop(0);
        }
    }

    private static LoadedConfig read(Path file) throws Exception {
        return ConfigReader.of(Map.of(), new Properties()).read(file, List.of());
    }

    private static String member(Path myid, String lines) throws Exception {
        Path file =
                Files.writeString(
                        myid.resolveSibling("member.cfg"),
                        "dataDir=%s\nclientPort=1\ninitLimit=5\nsyncLimit=2\n%s"
                                .formatted(myid.getParent(), lines));
        var ensemble = read(file).config().ensemble().orElseThrow();
        return ensemble.sid() + " of " + ensemble.membership().members().size();
    }

    private static String usesTls(Path file) throws IOException {
        List<String> warnings = new ArrayList<>();
        return ClientSettings.read(null, file, warnings::add).connector().usesTls()
                + " "
                + warnings;
    }

    private static String run(String... words) {
        Run run = Run.of(words);
        return run.out() + run.err();
    }

    private static String identities(ZabraServer of, String option, Path file) {
        String text =
                run(
                        "shell",
                        "--server=127.0.0.1:" + of.clientPort(),
                        option,
                        file.toString(),
                        "whoami");
        return text.lines()
                .filter(line -> line.matches("(digest|sasl|zabra|warning): .*"))
                .toList()
                .toString();
    }

    private static String imported(Path file) {
        String address = "--server=127.0.0.1:" + server.clientPort();
        String target = "/" + file.getParent().getFileName();
        Run run = Run.of("import", file.toString(), address, "--yes", "--to", target);
        return run.code() == 0 ? run("get", target, address).strip() : run.err();
    }

    /** The identities of a client that logs in, or else the warnings of the server's check. */
    private static String login(Path jaas) throws Exception {
        String[] settings = {
            "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
            "java.security.auth.login.config=" + jaas
        };
        try (ZabraServer own = start("logins", settings)) {
            String found =
                    identities(own, "--client-configuration", home.resolve("client.properties"));
            if (found.contains("sasl: ann")) {
                return found;
            }
        }
        Path config =
                Files.writeString(
                        home.resolve("logins.cfg"),
                        "dataDir=%s\nadmin.enableServer=false\nclientPortAddress=127.0.0.1\nclientPort=%d\n%s"
                                .formatted(
                                        home.resolve("logins"),
                                        OwnPorts.next(),
                                        String.join("\n", settings)));
        return run("server", "--check", config.toString());
    }

    private static String serves(String... stores) throws Exception {
        String[] settings =
                Stream.concat(Stream.of("client.portUnification=true"), Stream.of(stores))
                        .toArray(String[]::new);
        try (ZabraServer _ = start("tls", settings)) {
            return "serves";
        }
    }
}
